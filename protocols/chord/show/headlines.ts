/** The damage and the repair of a ring in plain words. */
import { counted, type Headlines } from '../../../sim/protocol.ts';
import { listLostFiles } from '../judge/files.ts';
import { hasIdealPointers } from '../judge/properties.ts';
import type { JudgeState } from '../judge/state.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';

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
  },
};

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
