/** The name, host, identifier and own files of a peer, whether it is there at the start or joins later. */

import type { Address } from '../../../sim/protocol.ts';
import { hashToIdentifier } from '../identifiers.ts';
import { type Directory, EMPTY_DIRECTORY, NONE, type Peer, type SharedFile } from '../state.ts';
import { byKey } from '../storage/files.ts';
import type { ChordConfig } from './config.ts';

/** A joiner knows this many peers, in case one is gone. */
export const BOOTSTRAPS = 3;

export const JOINER = {
  members: null,
  index: 0,
  bootstraps: NONE,
  joinAfterUs: 0,
  directory: EMPTY_DIRECTORY,
  placed: NONE,
};

export interface PeerIdentity {
  readonly name: string;
  readonly host: string | null;
  readonly peer: Peer;
}

export function makePeer(id: number, address: Address, host: string | null, config: ChordConfig): Peer {
  return host !== null && config.replicas > 1 ? { id, address, host } : { id, address };
}

/** `n7`; with virtual nodes `n7.0`, `n7.1`, … on the host `n7`. */
export function defaultName({ virtualNodes, ids }: ChordConfig, address: Address): Omit<PeerIdentity, 'peer'> {
  if (virtualNodes === 1 || ids !== null) return { name: `n${address}`, host: null };
  const host = `n${Math.floor(address / virtualNodes)}`;
  return { name: `${host}.${address % virtualNodes}`, host };
}

/** `n7` for its virtual node `n7.1`. */
export function withoutVirtualIndex(name: string): string {
  return name.replace(/\.\d+$/, '');
}

/**
 * The text to hash. Without a given address it has the seed, so that each seed has its own ring.
 */
export function textToHash(name: string, { participants }: ChordConfig, seed: string): string {
  return participants[name]?.address ?? `${name}.seed-${seed}`;
}

/** The hash of the address. If another peer has it, the address gets a suffix. */
export function freeIdentifier(address: string, config: ChordConfig, taken: { has(id: number): boolean }): number {
  let id = hashToIdentifier(address, config.idBits);
  for (let suffix = 1; taken.has(id); suffix++) id = hashToIdentifier(`${address}#${suffix}`, config.idBits);
  return id;
}

/** Two peers may share a file of the same name. */
export function distinct(sorted: readonly SharedFile[]): readonly SharedFile[] {
  return sorted.filter(({ name }, i) => i === 0 || name !== sorted[i - 1].name);
}

export function makeDirectory(config: ChordConfig, name: string, given?: number | readonly string[]): Directory {
  const files = given ?? config.participants[name]?.files ?? config.filesPerPeer;
  if (files === 0) return EMPTY_DIRECTORY;
  const names = typeof files === 'number' ? Array.from({ length: files }, (_, i) => `${name}/${i}`) : files;
  const all = names.map((name) => ({ key: hashToIdentifier(name, config.idBits), name, bytes: config.fileBytes }));
  const own = distinct(all.sort(byKey));
  return { ...EMPTY_DIRECTORY, ...(config.sharesAtJoin ? { shared: own } : { unshared: own }) };
}
