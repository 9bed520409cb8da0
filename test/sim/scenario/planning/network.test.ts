import { describe, expect, test } from 'vitest';
import { loadScenario } from '../../../../sim/scenario/load.ts';
import { systems } from '../../../support/systems/echo-system.ts';
import { planOfLines } from '../load-lines.ts';

const load = (lines: string) => loadScenario(`system: echo\nduration: 10m\n${lines}`, { file: 'a', systems });

test('a region that has only the rest is placed once', () => {
  const loaded = load('network: { regions: { names: [ a, b ], placement: { b: rest }, latency: [ [0, 0], [0, 0] ] } }');
  expect(loaded.ok && loaded.plan.network.regions?.placement).toEqual([{ region: 1, who: [{ kind: 'all' }] }]);
});

describe('the plan', () => {
  test('of bursts loses the given share in the long run', () => {
    expect(planOfLines('network: { bursts: { loss: 20%, length: 4 } }').network.bursts).toEqual({
      begin: 1 / 16,
      end: 1 / 4,
    });
  });

  test('of a plane has places for ranges, and no further latency unless it is given', () => {
    expect(planOfLines('network: { plane: { at: { 0-1: [ 1us, 2us ] } } }').network).toMatchObject({
      latency: { kind: 'constant', us: 0 },
      distances: { kind: 'plane', sideUs: 100_000, at: [{ who: [{ kind: 'range', from: 0, to: 1 }], point: [1, 2] }] },
    });
    expect(planOfLines('network: { plane: {}, latency: 3us }').network.latency).toEqual({ kind: 'constant', us: 3 });
  });

  test('of a trace has no crashes unless they are given', () => {
    const trace = (given: string) => planOfLines(`churn: { trace: ${given} }\ndata: { a: "x,1,NA" }`).churn[0].trace;
    expect(trace('a')).toEqual({ file: 'a', crashes: 0, processes: [{ name: 'x', changesUs: [1e6, 600e6] }] });
    expect(trace('{ file: a, crashes: 50% }')?.crashes).toBe(0.5);
  });
});
