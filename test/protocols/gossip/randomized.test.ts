// Small runs with any strategy, traits and topology, and many faults.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { isLong } from '../../support/long.ts';
import { at, type Parts, run } from '../../support/protocols/runs.ts';
import { churn, packetLoss, partition, some, timingFault } from '../fault-arbitraries.ts';
import { checkRun } from '../run-invariants.ts';

const PHASE = { nodes: 5, endUs: 40 * SECOND };
const STRATEGIES = ['described', 'push', 'pull', 'push-pull', 'rumor'];

/** Short times, so that metadata expires and peers are suspected within a run. */
const FAST = { t1: '3s', t2: '500ms', t3: '700ms', t4: '1s', certificateFor: '4s', maxAge: '4s', slack: '200ms' };

const anySettings = fc.record({
  rumor: fc.record({
    direction: fc.constantFrom('push', 'pull', 'push-pull'),
    response: fc.constantFrom('feedback', 'blind', 'heard'),
    stop: fc.constantFrom('counter', 'coin'),
    k: fc.integer({ min: 1, max: 3 }),
  }),
  pushSum: fc.record({
    every: fc.constantFrom('never', '500ms'),
    stop: fc.constantFrom('never', 'rounds', 'arrivals'),
  }),
  topology: fc.constantFrom('full', 'line', 'ring', 'imperfect grid', '3D grid'),
  phase: fc.constantFrom('random', 'together'),
  fanout: fc.integer({ min: 1, max: 2 }),
  publishers: fc.constantFrom('all', 3),
  expiry: fc.constantFrom('7s', 'never'),
  suspicion: fc.constantFrom('4s', 'never'),
});

const anyTraits = fc.record(
  Object.fromEntries(Object.keys(gossip.variants.described.traits).map((trait) => [trait, fc.boolean()])),
);

const anyNetwork = fc.constantFrom<Parts['network']>(
  { latency: { kind: 'exponential', meanUs: 80 * MILLISECOND }, loss: 0.1, duplicate: 0.05 },
  { latency: { kind: 'constant', us: 0 } },
);

const anyFaults = some(
  fc.oneof(churn(PHASE), churn(PHASE), packetLoss(PHASE), partition(PHASE), timingFault(PHASE)),
  8,
);

const rate = (operation: string, perSecond: number, args = {}) =>
  ({ operation, arrivals: { kind: 'rate', perSecond }, arguments: args }) as const;
const QUERIES = [rate('whoHas', 1), rate('whoIsThere', 0.3), rate('filesOf', 0.5), rate('filesOf', 0.3, { quorum: 3 })];
const UPDATES = [rate('publish', 0.1, { quorum: 2 }), rate('addFile', 0.3), rate('removeFile', 0.3)];

test.each(STRATEGIES)(
  '%s: any run keeps the contract and is reproducible; no version goes back or is made up',
  (strategy) => {
    fc.assert(
      fc.property(
        fc.nat(),
        anySettings,
        anyTraits,
        anyNetwork,
        anyFaults,
        (seed, settings, traits, network, faults) => {
          const { watches } = checkRun(gossip, {
            seed,
            traits,
            network,
            nodes: PHASE.nodes,
            durationUs: PHASE.endUs,
            settings: { ...FAST, ...settings, strategy, files: 2, catalogue: 5, listed: 7 },
            actions: [...faults, at(8 * SECOND, { kind: 'scale', group: 'peers', size: 6 })],
            workload: [...QUERIES, ...UPDATES],
          });
          for (const name of ['version monotonic', 'no fabrication'])
            expect(watches.find((watch) => watch.name === name)?.firstViolation, name).toBe(null);
        },
      ),
      { numRuns: isLong ? (strategy === 'rumor' ? 18 : 5) : 1 },
    );
  },
);

// Rumor mongering is left out: by design, a rumor may die before it has reached all peers.
test.each(STRATEGIES.filter((one) => one !== 'rumor'))(
  '%s: without faults and updates, every result is fresh or merely stale',
  (strategy) => {
    fc.assert(
      fc.property(fc.nat(), anyTraits, (seed, traits) => {
        const settings = { strategy, t1: '5s', t2: '500ms', t3: '500ms', files: 2, catalogue: 5 };
        const workload = QUERIES.map((queries) => ({ ...queries, fromUs: 30 * SECOND }));
        const { verdicts } = run(
          gossip,
          { seed, traits, settings, workload, nodes: 4, durationUs: 45 * SECOND },
          { watch: [] },
        );
        expect(verdicts().fresh).toBeGreaterThan(0);
        expect(Object.keys(verdicts()).filter((verdict) => !gossip.judge.verdicts[verdict].good)).toEqual([]);
      }),
      { numRuns: isLong ? 6 : 1 },
    );
  },
);
