/** The damage and the repair of a ring in plain words. */
import { counted, type Headlines, type Violation } from '../../../sim/protocol.ts';
import { listLostFiles } from '../judge/files.ts';
import { captureRing, findRings } from '../judge/ground-truth.ts';
import { hasIdealPointers } from '../judge/properties.ts';
import type { JudgeState } from '../judge/state.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';

/** For a violation that is about its first process. */
const aboutPeer =
  (describe: (peer: string) => string) =>
  ({ processes }: Violation, world: ChordWorld) =>
    describe(world.process(processes[0]).name);

export const headlines: Headlines<ChordTypes, JudgeState> = {
  properties: {
    'the ring has a member': { restored: 'the ring has members again' },
    'every live peer has joined': {
      restored: 'all peers have joined the ring',
      describeDamage: ({ processes }) => `${counted(processes.length, 'peer is', 'peers are')} still joining`,
    },
    'ideal ring': {
      restored: 'all pointers of the ring are right again',
      describeDamage: (_violation, world, judgeState) => describePointers(world, judgeState),
    },
    'no stored key lost': {
      restored: 'each file is on the ring again',
      describeDamage(_violation, world, judgeState) {
        const lost = listLostFiles(world, judgeState);
        return `no member has the latest version of ${lost.length === 1 ? lost[0].name : `${lost.length} files`}`;
      },
    },
    'keys in place': { restored: 'each file has all its replicas again' },
    'at least one ring': { describeDamage: describeRing },
    'at most one ring': { describeDamage: describeRing },
    'ordered ring': { describeDamage: aboutPeer((peer) => `the successor pointer of ${peer} skips a member`) },
    'connected appendages': {
      describeDamage: aboutPeer((peer) => `no successor pointers lead from ${peer} to a ring`),
    },
    'valid ring': { describeDamage: describeRing },
    'no duplicates': { describeDamage: aboutPeer((peer) => `the successor list of ${peer} repeats a peer`) },
    'ordered successor lists': { describeDamage: aboutPeer((peer) => `the successor list of ${peer} is out of order`) },
    'one live successor': { describeDamage: aboutPeer((peer) => `${peer} has no live successor`) },
    'sufficient principals': { describeDamage: () => 'the successor lists skip too many members' },
    'inductive invariant': { describeDamage: () => 'the successor lists no longer guarantee a single ring' },
    'ideal pointers': { describeDamage: (_violation, world, judgeState) => describePointers(world, judgeState) },
    'files survive restarts': {},
    'ordered merges (informative)': { describeDamage: () => 'a new peer enters the ring at the wrong position' },
    'ordered appendages (informative)': {
      describeDamage: aboutPeer((peer) => `the successor pointer of ${peer} skips a member`),
    },
  },
};

/** The worst of what is wrong with the cycles of the successor pointers. */
function describeRing(_violation: Violation, world: ChordWorld, { timeline }: JudgeState): string {
  const { rings, cutOff } = findRings(captureRing(world, timeline.members));
  if (rings.length === 0) return 'the successor pointers form no ring';
  if (rings.length > 1) return `the ring has split into ${rings.length} rings`;
  return cutOff.length > 0 ? 'some members have no path to the ring' : 'the ring is out of order';
}

/** The worst of what is wrong. Stabilization repairs the pointers in this order too. */
function describePointers(world: ChordWorld, judgeState: JudgeState): string {
  const { members } = judgeState.timeline;
  const { length: wrong } = members.filter(
    ({ address }, rank) =>
      world.process(address).state.successors.at(0)?.address !== members[(rank + 1) % members.length].address,
  );
  if (wrong > 0) return `${counted(wrong, 'peer lacks', 'peers lack')} the right successor`;
  return hasIdealPointers(world, judgeState)
    ? 'some fingers are out of date'
    : 'some predecessors or successor lists are out of date';
}
