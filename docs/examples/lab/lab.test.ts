import { liveProcesses, resultsOf } from 'peerscope/protocol';
import type { ChordTypes } from 'peerscope/systems';
import { type Check, type CheckWithMemory, fuzz } from 'peerscope/test';
import { withYourLookup, withYourNotify } from './system.ts';

// The circle is small, so that many keys are the identifier of a peer.
const config = { idBits: 5, successors: 2, stabilize: '1s', fixFingers: '1s' } as const;

const findsOwner: Check<ChordTypes> = (world) => {
  const [failed] = resultsOf(world, 'lookup', 'notFound');
  if (failed === undefined) return null;
  const ring = liveProcesses(world).map(({ state }) => state.me.id);
  return `no peer owns key ${failed.operation.key} in the ring [${ring.sort((a, b) => a - b).join(', ')}]`;
};

// No peer joins or fails here, so every lookup must be correct.
fuzz('successorOwns: each lookup returns the owner of its key', withYourLookup, {
  nodes: [1, 8],
  config,
  duration: '5s',
  operations: { lookup: '10/s' },
  always: [{ 'each key has an owner': findsOwner }, 'correct results', 'progress'],
  runs: 30,
});

/**
 * A ring converges even if its peers accept every notification, because the true predecessor
 * notifies them again. So convergence alone does not test the rule. The memory is the first mistake.
 */
const onlyCloser: CheckWithMemory<ChordTypes, string | null> = {
  init: () => null,
  observe(mistake, seen, { config: { ringSize } }) {
    if (mistake !== null || seen.kind !== 'changed') return mistake;
    const [n, before, after] = [seen.after.me.id, seen.before.predecessor?.id, seen.after.predecessor?.id];
    if (before === undefined || after === undefined) return null;
    const distance = (id: number) => (n - id + ringSize) % ringSize || ringSize;
    if (distance(after) <= distance(before)) return null;
    return `peer ${n} replaced its predecessor ${before} by ${after}, which is farther away`;
  },
  check: (_world, mistake) => mistake,
};

fuzz('acceptsPredecessor: the ring converges after joins', withYourNotify, {
  nodes: [1, 4],
  config,
  faults: [{ join: 3 }],
  duration: '25s',
  always: { 'a new predecessor is closer': onlyCloser },
  eventually: ['ideal pointers'],
  within: '20s',
  runs: 30,
});
