/** What runs must also compile. `package.long.test.ts` checks this file against the published types. */
import type { World } from 'peerscope/protocol';
import { type ChordTypes, chord } from 'peerscope/systems';
import { type Check, type CheckWithMemory, fuzz, simulate } from 'peerscope/test';

simulate(chord, {
  workload: { lookup: { rate: '2/s' } },
  faults: { at: '1s', crash: 'any' },
  script: { at: '2s', lookup: {} },
  expect: { 'ideal ring': 'stable by 1m' },
});
// @ts-expect-error: Chord has no such operation.
simulate(chord, { workload: { lokup: { rate: '2/s' } } });

const hasJoined: Check<ChordTypes> = (world) => world.process(0).state.successors.length > 0;
const isSmall = (world: World<ChordTypes>) => world.size < 9;
const fewResults: CheckWithMemory<ChordTypes, number> = {
  init: () => 0,
  observe: (count, seen) => (seen.kind === 'ended' && seen.record.outcome?.kind === 'found' ? count + 1 : count),
  check: (_world, count) => count < 9,
};

fuzz('named', chord, { seed: '3', always: { hasJoined, isSmall, fewResults }, eventually: new Set(['ideal ring']) });
fuzz('without a name', chord, { always: fewResults, eventually: { check: (world) => world.size > 0 } });
