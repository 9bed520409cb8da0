/** The bugs that earlier versions had in storing files. Only runs of those versions use them. */

import type { Address, OperationId } from '../../../sim/protocol.ts';
import { before } from '../../common/versioned.ts';
import type { Peer, SharedFile } from '../state.ts';
import type { ChordContext } from '../types.ts';

/** Uploads and downloads took a key beyond the ring. */
export const checkFileKey = before('checksFileKeys', (key: number) => key);

/** A peer did not know its host, so replicas could share one. */
export const makePeer = before('replicasSpanHosts', (id: number, address: Address) => ({ id, address }));

/** A file had no version, so a second upload of its name changed nothing. */
export const stampFile = before('uploadsReplace', (file: SharedFile) => file);

/** The retry named its file by an index, which an upload could shift. */
export const publishLater = before('publishRetriesByName', (_file: SharedFile, index: number, ctx: ChordContext) =>
  ctx.setTimer({ kind: 'publish', index }, ctx.config.joinRetryUs, index),
);

/** No transfer was tracked, so a slow one timed out or was repeated. */
export const isBulk = before('chordTransfersRunOnce', () => false);

// A leaver accepted files, a store was checked only on arrival, and every confirmation counted.
export const refusesFiles = before('leavesKeepFiles', () => false);
export const findLateRefusal = before('leavesKeepFiles', () => null);
export const mayConfirm = before('leavesKeepFiles', () => true);

/** A download tried only the replicas in the list that its lookup had returned. */
export const hasMoreReplicas = before('downloadsTryAllReplicas', () => false);

/** Repair went on behind padding with the peer's own identifier. */
export const hasOwnId = before('repairEndsAtPadding', (peer: Peer, me: Peer) => peer.address === me.address);

// No peer took the place of a failed one, and an owner acknowledged when one copy had timed out.
export const withSubstitutes = before('copiesSkipDeadPeers', (peers: readonly Peer[], needed: number) =>
  peers.slice(0, needed),
);
export const chainTimeoutUs = before('copiesSkipDeadPeers', () => 0);
export const timeLeftUs = before('copiesSkipDeadPeers', (_dueUs: number, oneCopyUs: number) => oneCopyUs);

// The judge knew an upload only by its size, and its properties knew a file only by its name.
export const withContentsOf = before('judgeTellsUploadsApart', (_upload: OperationId, file: SharedFile) => file);
export const confirmLost = before(
  'judgeTellsUploadsApart',
  (files: readonly SharedFile[], stores: readonly (readonly SharedFile[])[]) => {
    const names = new Set(stores.flat().map(({ name }) => name));
    return files.filter(({ name }) => !names.has(name));
  },
);
export const identifyStored = before('judgeTellsUploadsApart', ({ name }: Pick<SharedFile, 'name'>) => name);
export const isCurrentCopy = before('judgeTellsUploadsApart', () => true);

// A download ignored a key without a name, and a name without a key always meant its hash.
export const findNameOfKey = before('downloadsUseKeys', () => undefined);
export const findKeyOfName = before('downloadsUseKeys', (hash: number) => hash);
