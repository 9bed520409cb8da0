/** Topologies, partitions, and the limits of shrinking. */
import { expect, test } from 'vitest';
import { buildTopology, TOPOLOGY_NAMES } from '../../../extensions/maelstrom/topology.ts';
import { indices } from '../../../sim/base/collections.ts';
import { SECOND } from '../../../sim/index.ts';
import { Limits } from '../../../sim/tools/shrink/limits.ts';
import { createRun, ok, scriptedProgram } from './harness.ts';

const idle = scriptedProgram((m) => [ok(m, { messages: [] })]);

test.each([
  ['grid', 'n3 n1|n4 n2 n0|n1|n0 n4|n1 n3'],
  ['line', 'n1|n0 n2|n1 n3|n2 n4|n3'],
  ['tree', 'n1 n2|n0 n3 n4|n0|n1|n1'],
  ['tree3', 'n1 n2 n3|n0 n4|n0|n0|n1'],
] as const)('the neighbours in a %s of 5 nodes are %s', (name, neighbours) => {
  const lists = Object.values(buildTopology(name, 5));
  expect(lists.map((list) => list.join(' ')).join('|')).toBe(neighbours);
});

test.each(TOPOLOGY_NAMES)('every %s is connected', (name) => {
  for (let count = 2; count <= 30; count++) {
    const topology = buildTopology(name, count);
    const reached = new Set(['n0']);
    for (const node of reached) for (const neighbour of topology[node]) reached.add(neighbour);
    expect(reached.size).toBe(count);
  }
});

test.each([2, 3, 4, 5, 8])('every test of %i nodes has a partition, and is healed at its time limit', (nodes) => {
  for (let seed = 1; seed <= 10; seed++) {
    const run = createRun(idle, { workload: 'broadcast', nodes, rate: 1, nemesisIntervalUs: 10 * SECOND }, seed);
    const isSplit = () => indices(nodes).some((a) => indices(nodes).some((b) => !run.world.reachable(a, b)));
    run.runUntil(run.plan.actions[0].atUs);
    expect(isSplit()).toBe(true);
    run.runUntil(3 * SECOND);
    expect(isSplit()).toBe(false);
  }
});

test('shrinking moves no fault into the time for recovery', () => {
  const planFor = (at: string) =>
    createRun(idle, { workload: 'broadcast' }, 1, { faults: [{ at, isolate: { nodes: 'n0', for: '2s' } }] }).plan;
  const limits = new Limits({}, planFor('500ms'));
  expect(['1s', '2s'].map((at) => limits.allowsRun(planFor(at), 0, () => true))).toEqual([true, false]);
});
