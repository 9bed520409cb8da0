/** Small runs with unusual settings, all operations and many faults, which reach the rare orders of events. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import { runs } from '../../support/long.ts';
import { missedChanges, troubleFor } from '../../support/protocols/scenarios.ts';
import { badVerdicts, expectSoundRun, runScenario, violationsOf } from '../../support/protocols/sound-runs.ts';

const WORKLOAD = `workload: [
  search: { rate: 1.5/s }, download: { rate: 30/min }, upload: { rate: 10/min }, addResource: { rate: 10/min },
  removeResource: { rate: 30/min }, changeResource: { rate: 15/min }, listResources: { rate: 15/min },
  listSuperpeers: { rate: 10/min }, whichSuperpeer: { rate: 10/min },
]`;

/** Few pings, which are most of the events, and times that all differ. */
const SMALL = `catalogue: 9, numFiles: 2, pingEvery: 3s, pingTimeout: 600ms, keepAliveEvery: 1500ms, peerPingEvery: 1700ms,
  requestTimeout: 800ms, searchTimeout: 700ms, transferTimeout: 2500ms`;

const SETUPS: Readonly<Record<string, string>> = {
  described: `nodes: 7, config: { superpeers: 3, ${SMALL} }, script: [{ at: 9s, restart: peer }, { at: 16s, restart: peer }]`,
  'hardened, with superpeers that join and leave': `variant: hardened, nodes: 5, config: { superpeers: 2, ${SMALL} }, script: [
    { at: 3s, join: { role: superpeer, name: west } }, { at: 5s, join: { via: west } }, { at: 7s, join: { role: superpeer } },
    { at: 9s, leave: superpeer-2 }, { at: 14s, restart: superpeer-2 }, { at: 15s, scale: { peers: 8 } }]`,
  'hardened, with partners': `variant: hardened, nodes: 5, config: { superpeers: 4, redundancy: 2, balance: leastLoaded, ${SMALL} },
    script: [{ at: 6s, leave: superpeer-3 }, { at: 11s, restart: superpeer-3 }]`,
  'a flood on a ring, without a balancer': `variant: hardened, nodes: 5,
    config: { superpeers: 4, topology: ring, ttl: 2, balancer: false, strikes: 1, transferTime: 0s, ${SMALL} }`,
  'partners in turn on a line, with peers that do not wait': `nodes: 5, traits: { rehomes: true, pingsPeers: true },
    config: { superpeers: 6, redundancy: 2, topology: line, ttl: 3, uploads: own, strikes: 3, ${SMALL} }`,
  'searches without a mark, but with a deadline': `nodes: 4,
    traits: { rehomes: true, marksSearches: false, keepsDeadline: true, marksIncomplete: true },
    config: { superpeers: 2, searchDeadline: 300ms, ${SMALL} }`,
};

/** No fault may violate these, in any variant. */
const INVARIANTS = ['no wrong peer', 'hands out evenly'];

const scenarios = (setup: string) =>
  fc.tuple(fc.nat(), fc.constantFrom('tcp', 'udp')).map(
    ([
      seed,
      transport,
    ]) => `${setup}, seed: ${seed}, duration: 40s, measure: { from: 20s }, ${WORKLOAD}, ${troubleFor('superpeer')},
      network: { latency: { uniform: [10ms, 120ms] }, loss: 2%, duplicate: 5%, requests: { transport: ${transport} } }`,
  );

describe.each(Object.entries(SETUPS))('%s', (_title, setup) => {
  test('a run is deterministic, can be shown, and keeps the contract and the invariants', async () => {
    await fc.assert(
      fc.property(scenarios(setup), (scenario) => {
        const simulation = expectSoundRun(superpeer, scenario);
        expect(violationsOf(simulation, INVARIANTS)).toEqual([]);
      }),
      { numRuns: runs(6) },
    );
  });

  test('the engine sees each change of a property at once', async () => {
    await fc.assert(
      fc.property(scenarios(setup), (scenario) => {
        expect(missedChanges(superpeer, scenario)).toEqual([]);
      }),
      { numRuns: runs(2) },
    );
  });
});

test('hardened, without faults and changes of files, no verdict is bad', async () => {
  await fc.assert(
    fc.property(fc.nat(), (seed) => {
      const simulation = runScenario(
        superpeer,
        `variant: hardened, seed: ${seed}, duration: 20s, network: { latency: { uniform: [5ms, 80ms] } },
        nodes: 6, config: { superpeers: 3, catalogue: 9, numFiles: 2 },
        workload: [
          search: { rate: 3/s, from: 3s },
          download: { rate: 1/s, from: 3s },
          listResources: { rate: 1/s, from: 3s },
          listSuperpeers: { rate: 1/s, from: 3s },
          whichSuperpeer: { rate: 1/s, from: 3s }]`,
      );
      expect(simulation.history.length).toBeGreaterThan(50);
      expect(badVerdicts(simulation)).toEqual([]);
    }),
    { numRuns: runs(10) },
  );
});
