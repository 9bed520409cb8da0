/** `partition`, `isolate`, `degrade` and `heal`. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import type { Simulation } from '../../../sim/index.ts';
import { at, does, joins, MS, type RunSpec, runToEnd, S } from '../../support/engine/scripted-runs.ts';
import { ask, echo, inputsOf, tell } from '../../support/engine/scripted-system.ts';
import { mean } from '../../support/engine/statistics.ts';

const run = (...actions: NonNullable<RunSpec['actions']>) => runToEnd({ nodes: 4, durationUs: 20 * S, actions });

/** Each process sends a datagram to each other one. */
const allSend = (ms: number, nodes = 4) =>
  indices(nodes).map((from) => does(ms, from, ...indices(nodes).flatMap((to) => (to === from ? [] : tell(to, ms)))));

/** Sender and receiver of each message that was sent at that time and arrived: `01 02 10 …`. */
function delivered(simulation: Simulation, ms: number): string {
  const senders = (to: number) =>
    inputsOf(simulation, to).flatMap((line) => line.match(`echo ${ms} from (.)`)?.[1] ?? []);
  return indices(simulation.world.size)
    .flatMap((to) => senders(to).map((from) => `${from}${to}`))
    .sort()
    .join(' ');
}

const ALL = '01 02 03 10 12 13 20 21 23 30 31 32';

describe.each<[string, string, object, string]>([
  ['a partition', 'partition', { between: ['0-1', 'rest'] }, '01 10 23 32'],
  ['a partition that leaves a process out', 'partition', { between: ['p0', 'p1', 'p2'] }, '03 13 23 30 31 32'],
  ['a ring', 'partition', { between: ['p0', 'p1', 'p2', 'rest'], ring: true }, '01 03 10 12 21 23 30 32'],
  ['a one-way partition', 'partition', { between: ['p0', 'rest'], 'one-way': true }, '10 12 13 20 21 23 30 31 32'],
  ['an isolation', 'isolate', { nodes: '0-1' }, '23 32'],
  ['a degradation of a node', 'degrade', { nodes: 'p0', loss: 1 }, '12 13 21 23 31 32'],
  ['a degradation of one direction', 'degrade', { from: 'p0', loss: 1 }, '10 12 13 20 21 23 30 31 32'],
])('%s', (_, kind, entry, passing) => {
  test('stops the messages on its links that are sent while it lasts, and counts them', () => {
    const simulation = run(...allSend(90), at(100, kind, { ...entry, for: '1s' }), ...allSend(200), ...allSend(2_000));
    expect(delivered(simulation, 90)).toBe(ALL);
    expect(delivered(simulation, 200)).toBe(passing);
    expect(delivered(simulation, 2_000)).toBe(ALL);
    expect(simulation.faults[4]).toMatchObject({ changed: 12 - passing.split(' ').length, why: null });
    expect(simulation.lastDisturbanceUs).toBe(1_100 * MS);
  });

  test('ends with a heal, after which its own end starts no deadline', () => {
    const simulation = run(at(1, kind, { ...entry, for: '1s' }), at(2, 'heal', 'all'), ...allSend(3));
    expect(delivered(simulation, 3)).toBe(ALL);
    expect(simulation.lastDisturbanceUs).toBe(2 * MS);
  });
});

test.each([[['any 2', 'rest']], [['rest', 'any 2']]])('the sides %j have two processes each', (sides) => {
  expect(delivered(run(at(1, 'partition', sides), ...allSend(2)), 2).split(' ')).toHaveLength(4);
});

test.each([
  ['on the side `rest` of a partition', at(1, 'partition', ['0-1', 'rest']), '01 10 23 24 32 34 42 43'],
  ['outside an isolation', at(1, 'isolate', '0-1'), '23 24 32 34 42 43'],
])('a newcomer is %s', (_, cut, passing) => {
  expect(delivered(run(cut, joins(2), ...allSend(3, 5)), 3)).toBe(passing);
});

test('a judge sees in which direction a one-way partition blocks', () => {
  const { world } = run(at(1, 'partition', { between: ['p0', 'rest'], 'one-way': true }));
  expect(world.reachable(0, 1)).toBe(false);
  expect(world.reachable(1, 0)).toBe(true);
});

test('an isolation with `answers` informs the sender', () => {
  const simulation = run(at(1, 'isolate', { nodes: 'p0', answers: 'unreachable' }), does(2, 1, ask(0, echo(1))));
  expect(inputsOf(simulation, 1)).toEqual(['0.002 unreachable of 1 to 0']);
});

test('a degradation loses, duplicates and delays each packet separately, in addition to the link', () => {
  const degrade = at(1, 'degrade', { loss: 0.125, duplicate: 0.2, latency: { uniform: ['0s', '1s'] } });
  const sends = does(2, 0, ...indices(1_000).map((n) => tell(1, n)));
  const simulation = runToEnd({ network: { loss: 0.2 }, actions: [degrade, sends] });
  // 1 − 0.8 · 0.875 = 0.3.
  expect(Math.abs(simulation.counters.droppedBy.lost - 300)).toBeLessThan(50);
  expect(Math.abs(simulation.counters.duplicated - 200)).toBeLessThan(45);
  const arrivals = inputsOf(simulation, 1).map((line) => line.split(' ').map(Number));
  expect(Math.abs(mean(arrivals.map(([seconds]) => seconds)) - 0.552)).toBeLessThan(0.04);
  expect(arrivals.filter(([, , n], i) => i > 0 && n < arrivals[i - 1][2]).length).toBeGreaterThan(200);
});

test('a heal counts the faults that it ends', () => {
  const faults = [at(1, 'partition', ['p0', 'rest']), at(1, 'isolate', 'p1'), at(1, 'degrade', { loss: 1 })];
  expect(run(...faults, at(2, 'heal', 'all')).faults[3].changed).toBe(3);
});

test.each([
  ['partition', ['0-3', 'rest'], 'no message tried to cross it'],
  ['partition', ['p0', '8'], 'side 2 of the partition matches no process'],
  ['isolate', 'p0', 'no message tried to reach or leave them'],
  ['degrade', { loss: 1 }, 'no message used these links'],
])('%s %j without messages reports that it changed nothing', (kind, entry, why) => {
  expect(run(at(1, kind, entry)).faults).toMatchObject([{ changed: 0, why }]);
});
