import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

function run(scenario: object) {
  const simulation = new Simulation(
    loadText(JSON.stringify({ system: 'gossip', duration: '1s', nodes: 20, ...scenario })).plan,
  );
  simulation.run();
  return simulation;
}

/** The processes that have started an operation, once for each workload. */
function listIssuers(selectors: string[], more = {}, operations = ['publish', 'whoHas', 'whoIsThere']) {
  const workload = selectors.map((by, index) => ({ [operations[index]]: { by, every: '1s', per: 'node' } }));
  return run({ workload, ...more }).history.map(({ issuer }) => issuer);
}

test('shares partition the nodes among workloads', async () => {
  const share = fc.integer({ min: 15, max: 40 });
  const holds = (seed, nodes, first, second, hasRest, isMixed) => {
    const selectors = [`any ${first}%`, hasRest ? 'rest' : `any ${100 - first - second}%`, `any ${second}%`];
    const issuers = listIssuers(selectors, { seed, nodes }, isMixed ? undefined : selectors.map(() => 'whoHas'));
    expect(issuers.sort((a, b) => a - b)).toEqual([...Array(nodes).keys()]);
  };
  await fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 7, max: 20 }), share, share, fc.boolean(), fc.boolean(), holds),
    {
      numRuns: 20,
    },
  );
});

test('shares of more than 100% keep their sizes', () => {
  expect(listIssuers(['any 80%', 'any 80%'])).toHaveLength(32);
});

test.each(['any 70% of client', 'rest'])('%s has the fast access link, and the other share the slow one', (nodes) => {
  const { history } = run({
    system: 'superpeer',
    variant: 'hardened',
    duration: '20s',
    nodes: undefined,
    config: { transferTime: 0, fileSize: '100kB' },
    participants: { server: { files: ['page'] }, client: { count: 20, files: 0 } },
    network: {
      latency: '1ms',
      access: [
        { nodes: 'any 30% of client', down: '100kbit/s' },
        { nodes: 'any 50%', up: '1Gbit/s' },
        { nodes, down: '800kbit/s' },
      ],
    },
    script: { at: '5s', download: { node: 'client', resource: 'page' } },
  });
  const seconds = history.map(({ startUs, endUs }) => Math.round((endUs - startUs) / 1e6));
  expect(seconds.sort()).toEqual([...Array(14).fill(1), ...Array(6).fill(8)]);
});

test.each(['any 70%', 'rest'])('supervisors of %s and of the other share restart all processes', (nodes) => {
  const supervise = [
    { nodes, after: '100ms' },
    { nodes: 'any 30%', after: '200ms' },
  ];
  const { world } = run({ supervise, faults: { at: '100ms', crash: 'all' } });
  const startsUs = [...Array(20).keys()].map((address) => world.process(address).startedAtUs);
  expect(startsUs.sort()).toEqual([...Array(14).fill(200_000), ...Array(6).fill(300_000)]);
});

test.each([
  ['crash', 'restart'],
  ['crashHost', 'restartHost'],
  ['pause', 'resume'],
])('after %s, %s draws from what has stopped', (stop, start) => {
  const faults = [
    { at: '1ms', [stop]: 'any 10' },
    { at: '2ms', [start]: 'any 80%' },
    { at: '3ms', [start]: 'any' },
  ];
  expect(run({ faults }).faults.map(({ changed }) => changed)).toEqual([10, 8, 1]);
});
