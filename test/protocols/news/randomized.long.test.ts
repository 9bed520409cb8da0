/** Small runs with each trait, unusual settings, all operations and many faults. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import { runs } from '../../support/long.ts';
import { badVerdicts, expectSoundRun, runScenario, violationsOf } from '../../support/protocols/sound-runs.ts';

const USUAL = {
  ...{ users: 3, administrators: 2, areas: 2, agents: 2, services: 2, replicas: 2, compactAfter: 3 },
  ...{ healthEvery: '2s', healthTimeout: '400ms', enrolEvery: '1500ms', retryAfter: '200ms', giveUpAfter: '3s' },
  ...{ clientTimeout: '900ms', gatewayTimeout: '600ms', databaseTimeout: '350ms' },
};
const PAIR = { standby: true, shipEvery: '250ms', shipTimeout: '200ms', takeoverAfter: '600ms' };

const WORK = `workload: [
  publish: { rate: 2/s },
  read: { rate: 1/s },
  read: { rate: 2/s, unread: true },
  deleteNews: { rate: 0.5/s },
  subscribe: { rate: 1/s },
  unsubscribe: { rate: 0.2/s },
  addArea: { rate: 0.3/s },
  deleteArea: { rate: 0.2/s },
  listAreas: { rate: 0.3/s },
  listSubscriptions: { rate: 0.3/s },
  logout: { rate: 0.1/s },
  login: { rate: 0.7/s },
  register: { rate: 0.1/s } ]`;

const SERVICES = `faults: [
  { at: 2s, crash: { nodes: commission1, restart: after 4s } },
  { at: 4s, crash: { nodes: agent1, restart: after 2s } },
  { at: 5s, crash: { nodes: user2, restart: after 500ms } },
  { at: 7s, pause: { nodes: commission2-1, for: 2s } },
  { at: 8s, leave: commission1-1 },
  { at: 9s, join: 2 },
  { at: 10s, scale: { commission3: 1 } },
  { at: 11s, isolate: { nodes: commission2, for: 3s } },
  { at: 13s, crash: { nodes: database, restart: after 1s } },
  { at: 15s, crash: { nodes: [commission1, commission2, commission3], restart: after 2s } } ]`;

const DATABASES = `faults: [
  { at: 2s, crash: { nodes: database, restart: after 1500ms } },
  { at: 5s, isolate: { nodes: standby, for: 1500ms } },
  { at: 8s, pause: { nodes: database, for: 1200ms } },
  { at: 10s, crash: { nodes: arbiter, restart: after 2s } },
  { at: 10500ms, crash: { nodes: standby, restart: after 700ms } },
  { at: 13s, partition: { between: [database, standby], for: 1500ms } },
  { at: 16s, crash: { nodes: [database, standby], restart: after 300ms } } ]`;

const LOSSY = 'network: { latency: { exponential: 25ms }, loss: 3% }';
const FAST = 'network: { latency: { exponential: 8ms } }';
const SLOW = 'network: { latency: { exponential: 50ms } }';

type Case = readonly [name: string, head: string, config: object, faults: string];

const CASES: readonly Case[] = [
  ...['described', 'hardened'].flatMap((name): Case[] => {
    const variant = `variant: ${name}`;
    const queues = { queueLimit: 1, workTime: '70ms', transactionTime: '5ms' };
    return [
      [`${name}, services fail`, `${variant}, ${LOSSY}`, {}, SERVICES],
      [`${name}, slow network and warm-up`, `${variant}, ${SLOW}, measure: { from: 6s }`, {}, SERVICES],
      [`${name}, as programmed`, `${variant}, ${LOSSY}`, { healthAtRequest: true, loginRegisters: true }, SERVICES],
      [`${name}, short queues and readings`, `${variant}, ${FAST}`, { ...queues, readLimit: 2 }, SERVICES],
      [`${name}, databases fail`, `${variant}, ${LOSSY}`, PAIR, DATABASES],
      [`${name}, slow databases fail`, `${variant}, ${FAST}`, { ...PAIR, transactionTime: '15ms' }, DATABASES],
    ];
  }),
  ...Object.keys(news.variants.described.traits).map((trait): Case => {
    const isOfPair = trait === 'promotesStandby';
    return [
      `only ${trait}`,
      `traits: { ${trait}: true }, ${LOSSY}`,
      isOfPair ? PAIR : {},
      isOfPair ? DATABASES : SERVICES,
    ];
  }),
];

/** The database guarantees these in any variant. */
const INVARIANTS = ['no acknowledged publish is lost', 'only its author removes news', 'one database acknowledges'];

const HARDENED_INVARIANTS = [
  'no publish appears twice',
  'nothing outlives its area',
  'clients read their writes',
  'area histories are linearizable',
  'no unread news is delivered twice',
  'no unread news is lost',
  'no assignment is overwritten',
];

const scenarioOf = (seed: number, head: string, config: object) =>
  `seed: ${seed}, duration: 20s, ${head}, config: ${JSON.stringify({ ...USUAL, ...config })}, ${WORK}`;

test.each(CASES)(
  '%s: a run is deterministic, can be shown, and keeps the contract and the invariants',
  async (name, head, config, faults) => {
    const invariants = name.startsWith('hardened') ? [...INVARIANTS, ...HARDENED_INVARIANTS] : INVARIANTS;
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        const simulation = expectSoundRun(news, `${scenarioOf(seed, head, config)}, ${faults}`);
        expect(violationsOf(simulation, invariants)).toEqual([]);
      }),
      { numRuns: runs(2) },
    );
  },
);

test('hardened, without faults, no verdict is bad', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.constantFrom({}, PAIR), (seed, config) => {
      const simulation = runScenario(news, scenarioOf(seed, `variant: hardened, ${FAST}`, config));
      expect(simulation.history.length).toBeGreaterThan(50);
      expect(badVerdicts(simulation)).toEqual([]);
    }),
    { numRuns: runs(10) },
  );
});
