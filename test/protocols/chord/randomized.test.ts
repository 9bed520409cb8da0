// Small rings with random traits and settings. Under harsh faults a ring may break, but no peer may.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import { MILLISECOND, NO_PROCESS, type Observer, SECOND } from '../../../sim/index.ts';
import { isLong } from '../../support/long.ts';
import { at, named, type Parts, run } from '../../support/protocols/runs.ts';
import { allOperations } from '../../support/protocols/story.ts';
import { churn, packetLoss, partition, some, timingFault } from '../fault-arbitraries.ts';
import { checkRun } from '../run-invariants.ts';

const PHASE = { nodes: 7, endUs: 30 * SECOND };
const VARIANTS = Object.keys(chord.variants);

const anySettings = fc.record({
  successors: fc.integer({ min: 1, max: 3 }),
  verify: fc.boolean(),
  tellOldPredecessor: fc.boolean(),
  copyFingers: fc.boolean(),
  refresh: fc.constantFrom('one', 'list'),
  routing: fc.constantFrom('iterative', 'recursive'),
  answerFrom: fc.constantFrom('successor', 'predecessor'),
  resolve: fc.constantFrom('list', 'predecessor'),
  deadEntries: fc.constantFrom('drop', 'keep'),
});

/** Those of the variant, or any. */
const anyTraits = fc.oneof(
  fc.constant({}),
  fc.record(Object.fromEntries(Object.keys(chord.variants.paper.traits).map((trait) => [trait, fc.boolean()]))),
);

const anyFaults = some(fc.oneof(churn(PHASE), packetLoss(PHASE), partition(PHASE), timingFault(PHASE)), 4);

function ringOf(variant: string, seed: number, settings: object): Parts {
  return {
    variant,
    seed,
    nodes: PHASE.nodes,
    durationUs: PHASE.endUs,
    settings: {
      ...{ idBits: 7, files: { perPeer: 1, size: '10kB' }, bandwidth: '1Mbit/s' },
      ...{ stabilize: '2s', ping: '2s', repair: '8s', reunite: '2s', joinEvery: '1s' },
      ...settings,
    },
    network: { latency: { kind: 'uniform', lowUs: 5 * MILLISECOND, highUs: 60 * MILLISECOND } },
    workload: allOperations(chord, 0.5),
  };
}

/** Padding fills a successor list, and is no process. */
const refusingPadding: Observer = {
  effect(_process, { kind, target, value }) {
    if ((kind === 'send' || kind === 'request') && target === NO_PROCESS)
      throw new Error(`sent to padding: ${JSON.stringify(value)}`);
  },
};

test.each(VARIANTS)('%s: any run keeps the contract, can be shown, and is reproducible', (variant) => {
  const anyStart = fc.constantFrom('ideal', 'staggered');
  fc.assert(
    fc.property(fc.nat(), anySettings, anyStart, anyTraits, anyFaults, (seed, settings, start, traits, actions) => {
      const ring = ringOf(variant, seed, { ...settings, start });
      const network = { ...ring.network, loss: 0.02 };
      const rates = { crashesPerSecond: 0.15, leavesPerSecond: 0.25, joinsPerSecond: 0.4, keep: 2 };
      checkRun(chord, { ...ring, traits, network, actions, churn: [rates] }, refusingPadding);
    }),
    { numRuns: isLong ? 20 : 2 },
  );
});

test.each(VARIANTS)('%s: the same holds if most peers crash at once, and restart', (variant) => {
  const names = Array.from({ length: PHASE.nodes }, (_, index) => `n${index}`);
  fc.assert(
    fc.property(fc.nat(), anySettings, fc.subarray(names, { minLength: 4 }), (seed, settings, victims) => {
      const crash = at(5 * SECOND, {
        kind: 'crash',
        who: named(...victims),
        restartAfterUs: 10 * SECOND,
        guard: false,
      });
      const rates = { crashesPerSecond: 0.1, leavesPerSecond: 0.1, joinsPerSecond: 0.1, keep: 2 };
      checkRun(chord, { ...ringOf(variant, seed, settings), actions: [crash], churn: [rates] }, refusingPadding);
    }),
    { numRuns: isLong ? 6 : 1 },
  );
});

test.each(VARIANTS)('%s: without faults the ring stays ideal, and every result is correct', (variant) => {
  fc.assert(
    fc.property(fc.nat(), anySettings, (seed, settings) => {
      const { wasViolated, verdicts } = run(chord, ringOf(variant, seed, settings), { watch: ['ideal ring'] });
      expect(wasViolated('ideal ring')).toBe(false);
      expect(Object.keys(verdicts())).toEqual(['correct']);
    }),
    { numRuns: isLong ? 15 : 2 },
  );
});
