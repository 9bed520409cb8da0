/** Whether the members have the files that were acknowledged as stored. */
import type { Violation } from '../../../sim/protocol.ts';
import { successorIndex } from '../identifiers.ts';
import { idealHolders } from '../setup/ideal.ts';
import { NONE, type Peer, type SharedFile } from '../state.ts';
import { fileIn } from '../storage/files.ts';
import type { ChordWorld } from '../types.ts';
import { nameOf } from './ground-truth.ts';
import { type JudgeState, storedFiles } from './state.ts';

type Files = readonly SharedFile[];

/** For a list of files: the last stores that together had all of them. */
const completeStores = new WeakMap<Files, readonly Files[]>();

export function checkNoKeyLost(world: ChordWorld, judgeState: JudgeState): Violation | null {
  const { members } = judgeState.timeline;
  const files = storedFiles(judgeState);
  const stores = listStores(world, members);
  // Only the files of a store that has changed since then can be lost.
  const last = completeStores.get(files);
  const replaced = last?.length === stores.length ? last.filter((store, at) => store !== stores[at]) : null;
  const isComplete = replaced !== null && findLost(replaced.flat(), members, stores).length === 0;
  const lost = isComplete ? NONE : findLost(files, members, stores);
  if (lost.length === 0) {
    completeStores.set(files, stores);
    return null;
  }
  const shown = lost.slice(0, 3).map((file) => `${file.name} (key ${file.key})`);
  const more = lost.length > shown.length ? ` and ${lost.length - shown.length} more` : '';
  return { message: `no live member has ${shown.join(', ')}${more}`, processes: [] };
}

function findLost(files: Files, members: readonly Peer[], stores: readonly Files[]): Files {
  // Nearly every file is with its successor, or with the member behind a newcomer.
  const moved = files.filter(({ key, name }) => {
    const at = successorIndex(members, key);
    return fileIn(stores[at] ?? NONE, key, name) === null && fileIn(stores[at + 1] ?? NONE, key, name) === null;
  });
  if (moved.length === 0) return moved;
  const missing = new Set(moved.map(({ name }) => name));
  for (const store of stores) if (missing.size > 0) for (const { name } of store) missing.delete(name);
  return moved.filter(({ name }) => missing.has(name));
}

/** For a list of members, which changes far less often than their stores. */
const holdersByOwner = new WeakMap<readonly Peer[], readonly (readonly Peer[])[]>();

export function checkKeysInPlace(world: ChordWorld, judgeState: JudgeState): Violation | null {
  const { members } = judgeState.timeline;
  if (members.length === 0) return null;
  const holders = holdersByOwner.get(members) ?? members.map((_, at) => idealHolders(members, at, world.config));
  holdersByOwner.set(members, holders);
  for (const { key, name } of storedFiles(judgeState)) {
    for (const peer of holders[successorIndex(members, key)]) {
      if (fileIn(world.process(peer.address).state.store, key, name) !== null) continue;
      return { message: `${nameOf(world, peer)} does not have ${name} (key ${key})`, processes: [peer.address] };
    }
  }
  return null;
}

function listStores(world: ChordWorld, members: readonly Peer[]): readonly Files[] {
  return members.map(({ address }) => world.process(address).state.store);
}
