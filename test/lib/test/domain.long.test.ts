import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { eachLive } from '../../../lib/protocol.ts';
import { chord, gossip } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';
import { isFull } from '../../support/long.ts';

const folder = temporaryFolder();

/** No command knows a system of this name, which saves the time for an HTML file. */
async function findCounterexample(options: object) {
  const ring = { ...chord, name: 'ring' };
  const { failure } = await runFuzz(ring, { duration: '10s', faults: ['crash'], ...options }, folder);
  return { failure, found: parse(readFileSync(join(folder, '__failures__/test.yaml'), 'utf8')) };
}

const hasSuccessor = (world) =>
  eachLive(world, ({ state }) => (world.alive(state.successors[0].address) ? null : 'is alone'));

function throwsWithoutSuccessor(world) {
  if (hasSuccessor(world) !== null) throw new Error('no successor');
}

test.each([hasSuccessor, throwsWithoutSuccessor])(
  'a counterexample keeps what the test has fixed: %o',
  async (mine) => {
    const fixed = {
      config: { idBits: 8, ids: [10, 70, 130, 200] },
      network: { latency: '80ms', loss: '1%' },
      script: [{ at: '0s', lookup: { node: 'any', key: 7 } }],
    };
    expect((await findCounterexample({ ...fixed, always: ['at most one ring', { mine }] })).found).toMatchObject(fixed);
  },
);

test.each([
  [5, 5],
  [[3, 9], 3],
])('with nodes: %j, it has %i nodes', async (nodes, size) => {
  const { found } = await findCounterexample({ nodes, always: hasSuccessor });
  expect(found.nodes ?? found.config.ids.length).toBe(size);
});

test.runIf(isFull)('it needs a fault if the test does, although an idle run would fail too', async () => {
  const always = (world) =>
    world.nowUs < 3.5e6 ||
    new Set(
      world
        .ended()
        .map(({ issuer }) => issuer)
        .filter((each) => world.alive(each)),
    ).size === 2;
  const { failure } = await findCounterexample({ nodes: 2, duration: '4s', operations: { lookup: '3/s' }, always });
  expect(failure).toMatch(/to 1 fault/);
});

test.each([
  ['participants', { participants: { ana: {}, ben: {}, eva: {} } }, (world) => world.size === 3],
  [
    'network',
    { nodes: 2, network: { latency: '80ms' } },
    (world) => world.inFlight().every(({ sentAtUs, arrivesAtUs }) => arrivesAtUs - sentAtUs >= 80_000),
  ],
  [
    'script',
    { nodes: [2, 4], script: [{ at: '1s', addFile: { node: 'n3', file: 'x' } }] },
    (world) => world.ended().length === 1 || world.nowUs < 2e6,
  ],
])('each run has the %s of the test', async (_, fixed, always) => {
  const options = { duration: '3s', config: { t1: '1s', t2: '1s' }, runs: 10, always, ...fixed };
  const system = { ...gossip, name: 'rumors' };
  expect((await runFuzz(system, options, folder)).failure).toBeNull();
});
