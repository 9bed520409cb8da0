/** The steps in which files move between peers: at a join, at a leave, and in the repair of replicas. */
import type { ProcessView, StateChange, StateChangeContext } from '../../../sim/protocol.ts';
import { findMechanism, type Mechanisms } from '../../common/mechanisms.ts';
import type { JudgeState } from '../judge/state.ts';
import { nameFiles, nameVersion } from '../judge/versions.ts';
import type { Store } from '../messages.ts';
import type { PeerState, SharedFile } from '../state.ts';
import { fileIn, holds } from '../storage/files.ts';
import type { ChordTypes } from '../types.ts';

/** By the tag of the sender's request, or else by the trigger of the step. */
const MECHANISMS: Mechanisms = {
  handover: ['takeKeys', 'keysTaken'],
  'replica repair': ['compare', 'restore'],
  replication: ['store', 'storeCopies', 'chain'],
};

/** Null if no file has moved. What a pending upload stores is left to the steps of that request. */
export function describeMove(
  { store: before }: PeerState,
  { state: { store } }: ProcessView<ChordTypes>,
  { world, judged, trigger, findRequest }: StateChangeContext<ChordTypes, JudgeState>,
): StateChange | null {
  // With the setting `bandwidth`, the files are stored by a timer, some time after their message has arrived.
  const message = trigger?.kind === 'transferred' ? trigger.message : trigger;
  const order = message?.kind === 'store' && 'files' in message ? message : undefined;
  if (before === store) return order === trigger && order?.isHandOver ? describeKnownFiles(order, store, judged) : null;
  const request = order && findRequest?.(order);
  const mechanism = order?.isHandOver ? 'handover' : findMechanism(MECHANISMS, request?.tag ?? message);
  const gained = store.filter((file) => !holds(before, file));
  const dropped = before.filter(({ key, name }) => fileIn(store, key, name) === null);
  const file = gained.at(0) ?? dropped.at(0);
  if (file === undefined) return null;
  if (gained.length === 0)
    return { does: [`drops ${nameFiles(dropped, judged)}`], label: 'copy not needed', mechanism, file };
  const isMaintenance = mechanism === 'handover' || mechanism === 'replica repair';
  if (!isMaintenance && world.pending().some(({ id }) => id === file.upload)) return null;
  const label = `${mechanism === 'handover' ? 'take over' : 'store'} ${nameFiles(gained, judged)}`;
  return { does: [describeGain(gained, before, judged)], label, mechanism, from: request?.from, file };
}

/** The heir of a leaver usually has its files already, as replicas. The handover is a step all the same. */
function describeKnownFiles(
  { files }: Store,
  store: readonly SharedFile[],
  judgeState: JudgeState,
): StateChange | null {
  if (!files.every((file) => holds(store, file))) return null;
  const names = nameFiles(files, judgeState);
  return { does: [`already has ${names}`], label: `take over ${names}`, mechanism: 'handover', file: files[0] };
}

function describeGain(gained: readonly SharedFile[], before: readonly SharedFile[], judgeState: JudgeState): string {
  const [file] = gained;
  const old = gained.length === 1 ? fileIn(before, file.key, file.name) : null;
  const [was, now] = [old, file].map((copy) => copy && nameVersion(copy, judgeState));
  return was && now ? `replaces ${was} with ${now}` : `stores ${nameFiles(gained, judgeState)}`;
}
