/** Joins, scaling, scripted operations, and faults by rate. */

import { expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { type OperationDraw, type ProcessView, type ProtocolTypes, Simulation } from '../../../../sim/index.ts';
import {
  at,
  does,
  fault,
  joins,
  MS,
  planFor,
  runToEnd,
  S,
  testTranscripts,
} from '../../../support/engine/scripted-runs.ts';
import { alarm, scripted, tell } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';
import { copies } from '../../../support/systems/copies.ts';

const scale = (ms: number, group: string, size: number) =>
  ({ atUs: ms * MS, action: { kind: 'scale', group, size } }) as const;
const withDo = (changes: object) => ({
  operations: { ...scripted.operations, do: { ...scripted.operations.do, ...changes } },
});

const again = { join: () => ({ role: 'peer', name: null, host: null, boot: 'again', again: 1 }) };

testTranscripts('./testdata/actions.txt', {
  'a fault that is skipped does not fire, and the next one does': {
    actions: [at(1, 'skip', 1), at(2, 'crash', 'p0'), at(3, 'crash', 'p1')],
  },
  'an event that is not scheduled yet is not over': {
    actions: [at(1, 'skip', 1)],
  },
  'a join that is skipped keeps its address': { actions: [at(1, 'skip', 1), joins(2), joins(3)] },
  'a join brings back a process that still runs, unless it is skipped or the host is down': {
    system: { membership: again },
    actions: [at(1, 'skip', 1), joins(2), joins(3), at(4, 'crashHost', 'p1'), joins(5)],
  },
  'a newcomer gets the next free name': { actions: [joins(1, { name: 'extra-3' }), joins(2, {}, 2)] },
  'scaling counts those that join and those that leave': {
    actions: [scale(1, 'extra', 3), scale(2, 'extra', 1)],
  },
  'scaling does not count a process that is down': {
    system: {
      membership: { scale: () => ({ join: [{ role: 'extra', name: null, host: null, boot: null }], leave: [0, 1] }) },
    },
    actions: [at(1, 'crash', 'p0'), scale(2, 'extra', 1)],
  },
  'a system without groups has nothing to scale': {
    system: { membership: { scale: undefined } },
    actions: [scale(1, 'extra', 1)],
  },
  'a process that cannot answer leaves its client unserved, and the next one is asked': {
    system: withDo({ issuable: ({ address }: ProcessView) => address !== 0 }),
    actions: [does(1, 0), { ...does(2, 0), label: 'do at all', action: { ...does(2, 0).action, node: who('all') } }],
  },
  'an operation can draw an item, and may have nothing to ask for': {
    system: withDo({
      make: (_: unknown, { issuer, index }: OperationDraw<ProtocolTypes, unknown>) =>
        issuer === 0 ? null : { kind: `item ${index(1_000)}`, effects: [], outcome: 'done' },
    }),
    actions: [does(1, 0), does(2, 1)],
  },
  'a fault by rate has its own tally, after those of the actions': {
    actions: [does(4_000, 0, tell(1, 1))],
    faultRates: [
      { perSecond: 0, action: fault('crash', 'p0') },
      { perSecond: 2, fromUs: 1_000 * MS, untilUs: 3_500 * MS, action: fault('isolate', 'p0') },
    ],
  },
  'a fault by rate tells why its last injection changed nothing': {
    actions: [joins(3_000)],
    faultRates: [{ perSecond: 2, fromUs: 1_000 * MS, untilUs: 3_500 * MS, action: fault('isolate', 'extra-2') }],
  },
  'a fault by rate lasts only if its last injection does': {
    nodes: 1,
    actions: [at(3_000, 'crash', 'p0')],
    faultRates: [{ perSecond: 2, fromUs: 1_000 * MS, untilUs: 3_500 * MS, action: fault('isolate', 'any 1') }],
  },
  'changes by hand happen in the order of their events, and not before their times': {
    actions: [
      { ...at(0, 'resume', 'p0'), afterEvent: 4 },
      { ...at(15, 'pause', 'p0'), afterEvent: 3 },
      { ...at(0, 'crash', 'p0'), afterEvent: 99 },
      does(10, 1, alarm(1, 10 * MS)),
    ],
  },
});

test('faults by rate are a Poisson process within their time window, with one tally', () => {
  const times: number[] = [];
  const action = fault('crash', { nodes: 'any', restart: '1ms' });
  const faultRates = [{ perSecond: 2, fromUs: 100 * S, untilUs: 600 * S, action }];
  const observer = { action: () => times.push(run.nowUs / S) };
  const run = new Simulation(planFor({ nodes: 10, durationUs: 1_000 * S, faultRates }), { observer });
  run.run();
  // 1000 expected, with a deviation of 31.6.
  expect(Math.abs(times.length - 1000)).toBeLessThan(105);
  expect(Math.min(...times)).toBeGreaterThan(100);
  expect(Math.max(...times)).toBeLessThanOrEqual(600);
  // A share of 1 / e of exponential gaps is longer than their mean.
  const gaps = times.slice(1).map((time, i) => time - times[i]);
  expect(Math.abs(gaps.filter((gap) => gap > 0.5).length / gaps.length - Math.exp(-1))).toBeLessThan(0.05);
  expect(run.faults).toMatchObject([{ struck: times.length, changed: times.length, why: null }]);
});

test('an operation is no fault, and starts no deadline', () => {
  expect(runToEnd({ actions: [does(0, 0)] })).toMatchObject({
    faults: [{ changed: 1, isFault: false }],
    lastDisturbanceUs: null,
  });
});

const crashRegularly = (times: object) =>
  simulate(copies, { nodes: 5, duration: '9s', faults: [{ ...times, crash: 'any' }] });

test.each([
  [{ every: '3s' }, [3, 6]],
  [{ every: '4s', from: 0 }, [0, 4, 8]],
  [{ every: '2s', from: '1s', until: '5s' }, [1, 3]],
])('a fault with %j happens at the seconds %j of nine', (times, seconds) => {
  const down = crashRegularly(times)
    .finish()
    .nodes.filter(({ status }) => status === 'down');
  expect(down.map(({ stoppedAtUs }) => stoppedAtUs / 1e6).sort()).toEqual(seconds);
});

test.each([
  [{ every: '9s' }, 'a period below 9s'],
  [{ every: '1s', at: '2s' }, '`from` is the first time'],
  [{ every: '1s', rate: '1/s' }, 'exactly one of'],
])('a fault with %j is refused', (times, error) => {
  expect(() => crashRegularly(times)).toThrow(error);
});

test('an operation may be called "every", beside a fault with a period', () => {
  const system = { ...copies, operations: { every: copies.operations.echo } };
  const script = [{ at: '1s', every: { reply: 'wrong' } }];
  const run = simulate(system, { nodes: 5, duration: '9s', script, faults: [{ every: '4s', crash: 'any' }] }).finish();
  expect(run.operations).toMatchObject([{ outcome: { kind: 'wrong' } }]);
  expect(run.nodes.filter(({ status }) => status === 'down')).toHaveLength(2);
});
