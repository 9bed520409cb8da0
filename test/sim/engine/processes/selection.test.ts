/** Which processes a selector means, at a moment and for the whole run. */

import { expect, test } from 'vitest';
import { raft } from '../../../../docs/examples/famous/raft/raft.ts';
import { simulate } from '../../../../lib/test.ts';
import { news } from '../../../../protocols/news/index.ts';
import { indices } from '../../../../sim/base/collections.ts';
import type { Engine } from '../../../../sim/engine/engine.ts';
import { drawAny, matches, resolve, resolveSides } from '../../../../sim/engine/processes/selection.ts';
import { planOf, type Selector, Simulation } from '../../../../sim/index.ts';
import { Streams } from '../../../../sim/random/streams.ts';
import { fault, joins, MS, runToEnd } from '../../../support/engine/scripted-runs.ts';
import { scripted } from '../../../support/engine/scripted-system.ts';
import { any, who } from '../../../support/engine/selectors.ts';
import { chiSquare, chiSquareBound } from '../../../support/engine/statistics.ts';

/** Six processes on three hosts; the last one is down. */
const simulation = new Simulation(planOf(scripted, { nodes: 6, settings: { perHost: 2 } }));
simulation.inject({ kind: 'crash', who: who(5), restartAfterUs: null, guard: false }, 'crash');
// The simulation keeps its engine to itself.
const population = (simulation as unknown as { engine: Engine }).engine.members;
const { processes } = population;
const random = () => new Streams('1').faults;

test.each<[string, Selector, readonly number[]]>([
  ['a name', who('peer-2'), [2]],
  ['a host', who('host-1'), [2, 3]],
  ['an address', who(4), [4]],
  ['an address that no process has', who(6), []],
  ['a role', who('peer'), [0, 1, 2, 3, 4, 5]],
  ['a range', [{ kind: 'range', from: 4, to: 9 }], [4, 5]],
  ['all', who('all'), [0, 1, 2, 3, 4, 5]],
  ['several, once', [...who(3, 'host-1'), ...who(0)], [0, 2, 3]],
])('%s', (_, selector, addresses) => {
  expect(resolve(selector, population, random())).toEqual(addresses);
  expect(processes.filter((process) => matches(process, selector, population)).map(({ address }) => address)).toEqual(
    addresses,
  );
});

test('a name comes before an address', () => {
  const { world } = runToEnd({
    actions: [joins(1, { name: '0' }), { atUs: 2 * MS, action: { ...fault('crash', 'p0'), who: who(0) } }],
  });
  expect(indices(3).filter((address) => !world.alive(address))).toEqual([2]);
});

test('`any` draws each live process with the same probability', () => {
  const stream = random();
  const counts = [0, 0, 0, 0, 0];
  for (let i = 0; i < 1_000; i++) for (const address of resolve(any(2), population, stream)) counts[address]++;
  expect(chiSquare(counts, Array(5).fill(400))).toBeLessThan(chiSquareBound(4));
});

test('`any` draws live processes, without repeating one', () => {
  const drawn = Array.from({ length: 40 }, (_, seed) => resolve(any(2), population, new Streams(String(seed)).faults));
  expect(new Set(drawn.map((pair) => pair.length))).toEqual(new Set([2]));
  expect(new Set(drawn.flat())).toEqual(new Set([0, 1, 2, 3, 4]));
  expect(resolve(any(9), population, random())).toEqual([0, 1, 2, 3, 4]);
  // For the whole run, also those that are down now.
  const forRun = drawAny(any(9), population, random());
  expect(processes.filter((process) => matches(process, forRun, population))).toHaveLength(6);
  expect(drawAny(who('all', 3), population, random())).toEqual(who('all', 3));
});

test('`rest` is what the other sides leave, and includes newcomers', () => {
  const sides = resolveSides([who(0, 1), who('rest')], population, random());
  expect(sides.map(({ addresses, newcomers, size }) => [[...addresses], newcomers, size])).toEqual([
    [[0, 1], false, 6],
    [[2, 3, 4, 5], true, 6],
  ]);
  const isRest = (address: number) => matches(processes[address], who('rest'), population, [who(0, 1)]);
  expect([0, 1, 2, 5].map(isRest)).toEqual([false, false, true, true]);
});

const scenario = (more: string) => `system: raft\nnodes: 3\nduration: 3s\nnetwork: { latency: 5ms }\n${more}`;

test('a fault finds the process whose state says so, at its own time', () => {
  const run = simulate(raft, scenario('faults: [ { at: 1s, crash: leader }, { at: 2s, crash: leader } ]'));
  const down = run.finish().nodes.filter(({ status }) => status === 'down');
  // The first still calls itself the leader, but it is not live.
  expect(down.map(({ state, stoppedAtUs }) => `${state.role} ${stoppedAtUs}`).sort()).toEqual([
    'leader 1000000',
    'leader 2000000',
  ]);
});

test('the primary of news is the standby after a failover', () => {
  const faults = 'faults: { every: 20s, from: 1s, crash: primary }';
  const { nodes } = simulate(
    news,
    `system: news\nvariant: hardened\nduration: 22s\nconfig: { standby: true }\n${faults}`,
  ).finish();
  const down = nodes.filter(({ status }) => status === 'down');
  expect(down.map(({ role, stoppedAtUs }) => `${role} ${stoppedAtUs}`)).toEqual([
    'database 1000000',
    'database 21000000',
  ]);
});

test('clients follow the leader', () => {
  const run = simulate(
    raft,
    scenario('workload: { write: { every: 100ms, by: leader } }\nfaults: { at: 1.5s, crash: leader }'),
  );
  const { operations } = run.finish();
  expect(new Set(operations.map(({ issuer }) => issuer)).size).toBe(2);
  expect(operations.filter(({ outcome }) => outcome?.kind === 'refused')).toEqual([]);
});

test.each([
  ['supervise: { nodes: leader, after: 1s }', /"leader" changes during the run/],
  ['workload: { read: { rate: 1/s, per: node, by: leader } }', /"leader" changes during the run/],
  ['faults: { at: 1s, crash: leeder }', /did you mean "leader"/],
])('%s is refused', (more, error) => {
  expect(() => simulate(raft, scenario(more))).toThrow(error);
});
