/** What churn, supervision and workload become in the plan. */
import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '../../../../sim/protocol.ts';
import { planned } from '../load-lines.ts';
import { ALL, any, name, range } from './selectors.ts';

describe('churn, supervision and workload', () => {
  const churn = {
    joinsPerSecond: 0,
    leavesPerSecond: 0,
    crashesPerSecond: 0,
    sessions: null,
    trace: null,
    fromUs: 0,
    untilUs: 10 * MINUTE,
    keep: 1,
    guard: false,
  };

  test('churn by rates, in one map', () => {
    expect(
      planned('churn: { joins: 0.2/s, leaves: 6/min, crashes: 1/10s, from: 1m, until: 8m, keep: 5, guard: true }')
        .churn,
    ).toEqual([
      {
        joinsPerSecond: 0.2,
        leavesPerSecond: 0.1,
        crashesPerSecond: 0.1,
        sessions: null,
        trace: null,
        fromUs: MINUTE,
        untilUs: 8 * MINUTE,
        keep: 5,
        guard: true,
        place: { line: 3, column: 8 },
      },
    ]);
  });

  test('churn in phases, and by session times', () => {
    expect(
      planned(
        'churn:\n  - { joins: 1/s, until: 5m }\n  - sessions: { length: { pareto: { minimum: 1m, shape: 2 } }, downtime: 10s, crashes: 25% }\n    from: 5m\n',
      ).churn,
    ).toEqual([
      { ...churn, joinsPerSecond: 1, untilUs: 5 * MINUTE, place: { line: 4, column: 5 } },
      {
        ...churn,
        sessions: {
          length: { kind: 'pareto', minimumUs: MINUTE, shape: 2 },
          downtime: { kind: 'constant', us: 10 * SECOND },
          crashes: 0.25,
          equilibrium: false,
        },
        fromUs: 5 * MINUTE,
        place: { line: 5, column: 5 },
      },
    ]);
  });

  test('supervision', () => {
    expect(
      planned('supervise: [ { nodes: [ 0-4, leader, any 2 ], after: 2s }, { nodes: all, after: 0 } ]').supervise,
    ).toEqual([
      { who: [range(0, 4), name('leader'), any(2)], afterUs: 2 * SECOND },
      { who: ALL, afterUs: 0 },
    ]);
  });

  const workload = {
    perNode: false,
    issuers: ALL,
    keys: { kind: 'uniform' },
    fromUs: 0,
    untilUs: 10 * MINUTE,
    count: null,
    arguments: {},
    place: { line: 3, column: 13 },
  };
  test.each<[string, string, object]>([
    ['a Poisson rate', 'rate: 5/s', { arrivals: { kind: 'rate', perSecond: 5 } }],
    ['a period, for each node', 'every: 200ms, per: node', { arrivals: { kind: 'every', us: 200_000 }, perNode: true }],
    [
      'popularity by Zipf',
      'rate: 1/s, keys: { zipf: 1.1 }',
      { arrivals: { kind: 'rate', perSecond: 1 }, keys: { kind: 'zipf', exponent: 1.1 } },
    ],
    [
      'by some, from then to then, with a count',
      'rate: 1/s, by: 0-3, from: 1m, until: 2m, count: 100',
      {
        arrivals: { kind: 'rate', perSecond: 1 },
        issuers: [range(0, 3)],
        fromUs: MINUTE,
        untilUs: 2 * MINUTE,
        count: 100,
      },
    ],
    [
      "with the operation's own arguments",
      'rate: 1/s, target: 3, size: 64KiB',
      { arrivals: { kind: 'rate', perSecond: 1 }, arguments: { target: 3, size: 65_536 } },
    ],
  ])('workload: %s', (_name, yaml, expected) => {
    expect(planned(`workload: [ { ping: { ${yaml} } } ]`).workload).toEqual([
      { operation: 'ping', ...workload, ...expected },
    ]);
  });

  test('workload: an argument with the name of a key goes under `with`', () => {
    const plan = planned('workload: [ { burst: { rate: 1/s, count: 5, target: 2, with: { count: 7 } } } ]');
    expect(plan.workload[0]).toMatchObject({ operation: 'burst', count: 5, arguments: { target: 2, count: 7 } });
    expect(planned('script: { at: 1s, burst: { node: 1, target: 2, count: 7 } }').actions[0].action).toMatchObject({
      arguments: { target: 2, count: 7 },
    });
  });
});

test('a trace has no crashes unless they are given', () => {
  const trace = (given: string) => planned(`churn: { trace: ${given} }\ndata: { a: "x,1,NA" }`).churn[0].trace;
  expect(trace('a')).toEqual({
    file: 'a',
    crashes: 0,
    processes: [{ name: 'x', changesUs: [SECOND, 10 * MINUTE + 1] }],
  });
  expect(trace('{ file: a, crashes: 50% }')?.crashes).toBe(0.5);
});
