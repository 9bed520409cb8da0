// Small runs with any strategy, traits and topology, and many faults.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { runs } from '../../support/long.ts';
import { churn, packetLoss, partition, peerNames, some, timingFault } from '../../support/protocols/faults.ts';
import { badVerdicts, expectSoundRun, runScenario, violationsOf } from '../../support/protocols/sound-runs.ts';

const PHASE = { members: peerNames(5), endS: 40 };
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

const anyNetwork = fc.constantFrom('{ latency: { exponential: 80ms }, loss: 10%, duplicate: 5% }', '{ latency: 0s }');
const anyFaults = some(
  fc.oneof(churn(PHASE), churn(PHASE), packetLoss(PHASE), partition(PHASE), timingFault(PHASE)),
  8,
);

const queriesFrom = (time: string) => `
  whoHas: { rate: 1/s, from: ${time} }, whoIsThere: { rate: 0.3/s, from: ${time} },
  filesOf: { rate: 0.5/s, from: ${time} }, filesOf: { rate: 0.3/s, from: ${time}, quorum: 3 }`;
const UPDATES = 'publish: { rate: 0.1/s, quorum: 2 }, addFile: { rate: 0.3/s }, removeFile: { rate: 0.3/s }';

test.each(STRATEGIES)(
  '%s: any run keeps the contract and is reproducible; no version goes back or is made up',
  async (strategy) => {
    await fc.assert(
      fc.property(
        fc.nat(),
        anySettings,
        anyTraits,
        anyNetwork,
        anyFaults,
        (seed, settings, traits, network, faults) => {
          const config = { ...FAST, ...settings, strategy, files: 2, catalogue: 5, listed: 7 };
          const scenario = `seed: ${seed}, nodes: ${PHASE.members.length}, duration: ${PHASE.endS}s,
          traits: ${JSON.stringify(traits)}, config: ${JSON.stringify(config)}, network: ${network},
          faults: ${JSON.stringify([...faults, { at: '8s', scale: { peers: 6 } }])},
          workload: [${queriesFrom('0s')}, ${UPDATES}]`;
          const simulation = expectSoundRun(gossip, scenario, { freeze: true });
          expect(violationsOf(simulation, ['version monotonic', 'no fabrication'])).toEqual([]);
        },
      ),
      { numRuns: runs(strategy === 'rumor' ? 12 : 4) },
    );
  },
);

// Rumor mongering is left out: by design, a rumor may die before it has reached all peers.
test.each(STRATEGIES.filter((one) => one !== 'rumor'))(
  '%s: without faults and updates, every result is fresh or merely stale',
  async (strategy) => {
    await fc.assert(
      fc.property(fc.nat(), anyTraits, (seed, traits) => {
        const scenario = `seed: ${seed}, nodes: 4, duration: 45s, traits: ${JSON.stringify(traits)},
          config: { strategy: ${strategy}, t1: 5s, t2: 500ms, t3: 500ms, files: 2, catalogue: 5 },
          workload: [${queriesFrom('30s')}]`;
        const simulation = runScenario(gossip, scenario);
        expect(simulation.history.length).toBeGreaterThan(10);
        expect(badVerdicts(simulation)).toEqual([]);
      }),
      { numRuns: runs(4) },
    );
  },
);
