/** Small runs with unusual settings, all operations and many faults, which reach the rare orders of events. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { supernode } from '../../../protocols/supernode/index.ts';
import { runs } from '../../support/long.ts';
import { missedChanges, troubleFor } from '../../support/protocols/scenarios.ts';
import { badVerdicts, expectSoundRun, runScenario, violationsOf } from '../../support/protocols/sound-runs.ts';

const WORKLOAD = `workload: [
  find: { rate: 2/s }, findMany: { rate: 30/min }, search: { rate: 20/min }, searchMany: { rate: 20/min, howMany: 2 },
  list: { rate: 6/min }, register: { rate: 10/min }, addResource: { rate: 20/min }, removeResource: { rate: 20/min },
  alive: { rate: 20/min }, evaluate: { rate: 10/min },
]`;

const FAST = 'healthEvery: 2s, healthTimeout: 600ms, forgottenAfter: 3s, retryEvery: 1500ms, requestTimeout: 900ms';

const SETUPS: Readonly<Record<string, string>> = {
  described: `nodes: 5, config: { supernodes: 3, catalogue: 9, filesPerNode: 2, ${FAST} }`,
  hardened: `variant: hardened, nodes: 5, config: { supernodes: 3, catalogue: 6, filesPerNode: 3, searchTimeout: 400ms, ${FAST} }`,
  'hardened, with late misses and shared hosts': `variant: hardened, nodes: 6, config: { catalogue: 4, filesPerNode: 2,
    missCounted: atNextEvaluation, strikes: 3, retries: 1, locationTries: 2, nodesPerHost: 2, supernodesPerHost: 2, ${FAST} }`,
  'one supernode, which keeps one location': `nodes: 4, traits: { keepsAllLocations: false, reregisters: true },
    config: { supernodes: 1, catalogue: 4, filesPerNode: 2, strikes: 1, ${FAST} }`,
  'nodes that change their supernode, and try locations without ids': `nodes: 5,
    traits: { failsOver: true, verifiesLocations: true },
    config: { supernodes: 3, catalogue: 7, filesPerNode: 2, locationTries: 1, ${FAST} }`,
  'ids, retries and versions, with the usual times': `nodes: 5,
    traits: { answersEchoId: true, retriesQueries: true, ordersRegistrations: true },
    config: { supernodes: 3, catalogue: 7, filesPerNode: 1, wanted: [rare.txt] }`,
};

/** No fault may violate these, in any variant. */
const INVARIANTS = ['no location of a removed node', 'removed only after strikes'];

const scenarios = (setup: string) =>
  fc.tuple(fc.nat(), fc.constantFrom('tcp', 'udp')).map(
    ([
      seed,
      transport,
    ]) => `${setup}, seed: ${seed}, duration: 40s, measure: { from: 20s }, ${WORKLOAD}, ${troubleFor('supernode')},
      network: { latency: { uniform: [10ms, 120ms] }, loss: 3%, duplicate: 5%, requests: { transport: ${transport} } }`,
  );

describe.each(Object.entries(SETUPS))('%s', (_title, setup) => {
  test('a run is deterministic, can be shown, and keeps the contract and the invariants', async () => {
    await fc.assert(
      fc.property(scenarios(setup), (scenario) => {
        const simulation = expectSoundRun(supernode, scenario);
        expect(violationsOf(simulation, INVARIANTS)).toEqual([]);
        if (simulation.plan.config.traits.answersEchoId)
          expect(violationsOf(simulation, ['no wrong location'])).toEqual([]);
      }),
      { numRuns: runs(6) },
    );
  });

  test('the engine sees each change of a property at once', async () => {
    await fc.assert(
      fc.property(scenarios(setup), (scenario) => {
        expect(missedChanges(supernode, scenario)).toEqual([]);
      }),
      { numRuns: runs(2) },
    );
  });
});

test('hardened, without faults and changes of files, no verdict is bad', async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const simulation = runScenario(
        supernode,
        `variant: hardened, seed: ${seed}, duration: 20s, network: { latency: { uniform: [5ms, 80ms] } },
        nodes: 6, config: { supernodes: 3, catalogue: 9, filesPerNode: 2 },
        workload: [
          find: { rate: 3/s, from: 2s },
          findMany: { rate: 1/s, from: 2s },
          search: { rate: 1/s, from: 2s },
          alive: { rate: 1/s, from: 2s },
          register: { rate: 1/s, from: 2s },
          evaluate: { rate: 0.3/s, from: 2s }]`,
      );
      expect(simulation.history.length).toBeGreaterThan(50);
      expect(badVerdicts(simulation)).toEqual([]);
    }),
    { numRuns: runs(10) },
  );
});
