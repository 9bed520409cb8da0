/** Faults as entries of a scenario: what `shrink` and the dashboard write is read again as the same fault. */
import { expect, test } from 'vitest';
import { FAULTS } from '../../../sim/faults/kinds.ts';
import type { Distribution } from '../../../sim/index.ts';
import { actionLabel, toScriptEntry } from '../../../sim/scenario/label.ts';
import type { Action } from '../../../sim/scenario/plan.ts';
import { ALL } from '../../../sim/scenario/selector.ts';

const n1 = [{ kind: 'name', name: 'n1' }] as const;
const all = [{ kind: 'all' }] as const;
const degrade = {
  kind: 'degrade',
  from: n1,
  to: all,
  bothWays: true,
  extraLatency: null,
  loss: 0,
  duplicate: 0,
  forUs: null,
} as const;

test.each<[Distribution, unknown]>([
  [{ kind: 'constant', us: 5_000 }, '5ms'],
  [{ kind: 'uniform', lowUs: 5_000, highUs: 6_000 }, { uniform: ['5ms', '6ms'] }],
  [{ kind: 'exponential', meanUs: 5_000 }, { exponential: '5ms' }],
  [{ kind: 'normal', meanUs: 5_000, deviationUs: 1_000 }, { normal: { mean: '5ms', deviation: '1ms' } }],
  [{ kind: 'lognormal', medianUs: 5_000, sigma: 0.5 }, { lognormal: { median: '5ms', sigma: 0.5 } }],
  [{ kind: 'pareto', minimumUs: 5_000, shape: 2 }, { pareto: { minimum: '5ms', shape: 2 } }],
  [{ kind: 'weibull', scaleUs: 5_000, shape: 2 }, { weibull: { scale: '5ms', shape: 2 } }],
  [{ kind: 'empirical', valuesUs: [5_000, 0] }, { empirical: ['5ms', '0s'] }],
])('a delay of %j', (extraLatency, latency) => {
  const entry = { between: ['n1', 'all'], latency, loss: 0, duplicate: 0 };
  expect(toScriptEntry({ ...degrade, extraLatency })).toEqual({ degrade: entry });
  const { kind: _, ...args } = degrade;
  expect(FAULTS.degrade.schema.parse(entry)).toEqual({ ...args, extraLatency });
});

test.each<[Action, unknown, string]>([
  [
    { ...degrade, bothWays: false, loss: 0.5, forUs: 1e6 },
    { degrade: { from: 'n1', to: 'all', loss: 0.5, duplicate: 0, for: '1s' } },
    'degrade n1 to all with 50% loss for 1s',
  ],
  [{ kind: 'join', arguments: {}, count: 1 }, { join: 1 }, 'join 1'],
  [
    { kind: 'join', arguments: { name: 'ana', files: ['a'] }, count: 2 },
    { join: { count: 2, name: 'ana', files: ['a'] } },
    'join 2 (name ana, files ["a"])',
  ],
  [
    { kind: 'skew', who: n1, offsetUs: 0, driftPpm: 5, forUs: null },
    { skew: { nodes: 'n1', by: '0s', drift: 5 } },
    'skew n1 drifting 5ppm',
  ],
  [
    { kind: 'skew', who: n1, offsetUs: 7, driftPpm: 5, forUs: null },
    { skew: { nodes: 'n1', by: '7us', drift: 5 } },
    'skew n1 by 7us drifting 5ppm',
  ],
  [
    { kind: 'operation', name: 'ask', node: n1, arguments: { key: 3 } },
    { ask: { node: 'n1', key: 3 } },
    'ask (key 3) at n1',
  ],
  [
    { kind: 'disk', who: n1, writes: 'torn', latencyUs: 7, forUs: 9 },
    { disk: { nodes: 'n1', writes: 'torn', latency: '7us', for: '9us' } },
    'disk of n1 tears writes and takes 7us for 9us',
  ],
  [{ kind: 'lose', sequence: 7 }, { lose: 7 }, 'lose message 7'],
])('%j', (action, entry, label) => {
  expect(toScriptEntry(action)).toEqual(entry);
  expect(actionLabel(action)).toEqual(label);
});

test('a step is written with its name', () => {
  const operations = { nudge: { step: true } } as never;
  const action: Action = { kind: 'operation', name: 'nudge', node: n1, arguments: { key: 3 } };
  expect(toScriptEntry(action, operations)).toEqual({ step: { node: 'n1', do: 'nudge', key: 3 } });
});

test.each([
  [1, {}, 'join 1', 1],
  [1, { name: 'ana', files: ['a'] }, 'join (name ana, files ["a"])', { count: 1, name: 'ana', files: ['a'] }],
  [2, { via: 7 }, 'join 2 (via 7)', { count: 2, via: 7 }],
])('a join of %d with %j is %j', (count, args, label, entry) => {
  const action = { kind: 'join', count, arguments: args } as const;
  expect(actionLabel(action)).toEqual(label);
  expect(toScriptEntry(action)).toEqual({ join: entry });
});

test('an operation that the system does not know is no step', () => {
  expect(toScriptEntry({ kind: 'operation', name: 'ask', node: ALL, arguments: { a: 1 } })).toEqual({
    ask: { node: 'all', a: 1 },
  });
});
