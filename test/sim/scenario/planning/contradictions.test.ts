/** Parts of a scenario that do not fit together, at the limit and one beyond it. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, SetupError, type System, settings } from '../../../../sim/protocol.ts';
import { formatProblems, type LoadOptions, loadScenario } from '../../../../sim/scenario/load.ts';
import { systems } from '../../../support/systems/echo-system.ts';

function told(lines: string, options: Partial<LoadOptions> = {}): string {
  const loaded = loadScenario(`system: echo\nduration: 10m\n${lines}`, { file: 'a.yaml', systems, ...options });
  return loaded.ok ? 'ok' : formatProblems(loaded.problems);
}

describe('a deadline counts from the end of the last fault', () => {
  const END = 'increase the duration, or end faults and churn earlier (until)';
  const within = (us: string, faults: string) =>
    told(`${faults}\nexpect: { all are heard: stable within ${us} of the last fault }`);

  test.each([
    ['faults: { at: 8m, crash: 1 }', '2m'],
    ['faults: { at: 8m, crash: { nodes: 1, restart: after 30s } }', '90s'],
    ['faults: { at: 8m, partition: { between: [ 0, 1 ], for: 30s } }', '90s'],
    ['faults: [ { at: 8m, crash: 1 }, { at: 7m, crash: 1 } ]', '2m'],
    ['faults: { rate: 1/m, until: 8m, crash: 1 }', '2m'],
    ['churn: { joins: 1/m, until: 8m }', '2m'],
  ])('%s: %s is in time', (faults, longest) => {
    expect(within(longest, faults)).toBe('ok');
    expect(within(`${longest} 1us`, faults)).toMatch(
      /found "stable within .*, expected a deadline no later than the end of the run, which is 10m; this one is 10m/,
    );
    expect(within(`${longest} 1us`, faults)).toContain(`\n  hint: ${END}`);
  });

  test.each([
    'faults: { rate: 0, crash: 1 }',
    'faults: { after-event: 5, crash: 1 }',
    'script: { at: 8m, ping: { target: 1 } }',
  ])('%s is no fault with an end', (faults) => {
    expect(within('1s', faults)).toBe(
      'a.yaml:4:26: expect.all are heard: found "stable within 1s of the last fault", expected a deadline at a fixed time, because the scenario has no faults and no churn\n  hint: for example: eventually by 5m',
    );
  });
});

test.each([
  ['10m', 'ok'],
  [
    '601s',
    "--until: found 601s, expected at most the scenario's duration, 10m\n  hint: --set duration=… makes it longer",
  ],
  ['0s', '--until: found "0s", expected a duration such as 2m'],
])('a run until %s', (until, expected) => {
  expect(told('', { until })).toBe(expected);
});

test.each([
  ['network: { latency: 0, rounds: 1s }', 'ok'],
  [
    'network: { latency: { constant: 1us }, rounds: 1s }',
    'a.yaml:3:21: network.latency: found a map with constant, expected no latency together with `rounds`: in lock-step rounds messages take no time',
  ],
  ['churn: { sessions: { length: 1m, downtime: 0, equilibrium: true } }', 'ok'],
  ['churn: { from: 0, sessions: { length: 1m, equilibrium: true } }', 'ok'],
  [
    'churn: { sessions: { length: 1m, downtime: { pareto: { minimum: 1s, shape: 1 } }, equilibrium: true } }',
    'a.yaml:3:44: churn.sessions.downtime: found a map with pareto, expected a distribution with a finite mean greater than 0, because there is no equilibrium without it',
  ],
  ['workload: { ping: { rate: 1/s, from: 599s } }', 'ok'],
  [
    'workload: { ping: { rate: 1/s, from: 10m } }',
    'a.yaml:3:38: workload.ping.from: found "10m", expected a time before the end of the run, which is 10m',
  ],
  ['workload: { ping: { rate: 1/s, from: 1m, until: 61s } }', 'ok'],
  [
    'workload: { ping: { rate: 1/s, from: 1m, until: 1m } }',
    'a.yaml:3:49: workload.ping.until: found "1m", expected a time after `from`, which is 1m',
  ],
  [
    'faults: { from: 1m, at: 2m, crash: 1 }',
    'a.yaml:3:17: faults.from: found "1m", expected no `from` without a `rate`',
  ],
])('%s', (lines, expected) => {
  expect(told(lines)).toBe(expected);
});

test('the same matrix in another unit is another one', () => {
  const delays = (unit: string) => {
    const lines = `system: echo\nduration: 10m\nnetwork: { matrix: { file: a, ${unit} } }\ndata: { a: "0 2\\n4 0" }`;
    const loaded = loadScenario(lines, { file: 'a.yaml', systems });
    const distances = loaded.ok ? loaded.plan.network.distances : null;
    return distances?.kind === 'matrix' ? [...distances.delaysUs] : [];
  };
  expect(delays('unit: ms')).toEqual([0, 2_000, 4_000, 0]);
  expect(delays('unit: us')).toEqual([0, 2, 4, 0]);
  expect(delays('unit: s')).toEqual([0, 2_000_000, 4_000_000, 0]);
  expect(delays('unit: km')).toEqual([0, 10, 20, 0]);
  expect(delays('round-trip: true')).toEqual([0, 1_000, 2_000, 0]);
});

describe('what a system refuses stands at the setting that its message begins with', () => {
  const machine = defineMachine({ start: () => null });
  const picky = defineSystem({
    name: 'picky',
    roles: { peer: machine },
    variants: {
      plain: { description: '', traits: { limit: false } },
      strict: { description: '', traits: { limit: 3 } },
      other: { description: '', traits: { limit: 'auto' } },
    },
    settings: settings({ why: z.string().default(''), size: z.int().default(1) }),
    configure(given, traits) {
      const { why } = given as { readonly why: string };
      if (why === 'traits') throw new SetupError(`size: ${JSON.stringify(traits)}`);
      if (why !== '') throw new SetupError(why);
      return { nodes: 2 };
    },
  }) as unknown as System;
  const refused = (lines: string) => {
    const text = `system: picky\nduration: 1m\nnodes: 2\n${lines}`;
    const loaded = loadScenario(text, { file: 'a.yaml', systems: new Map([['picky', picky]]) });
    return loaded.ok ? 'ok' : formatProblems(loaded.problems);
  };

  test.each([
    ['"size: too small"', 'a.yaml:4:9: config.size: too small'],
    ['"size is too small"', 'a.yaml:4:9: config.size: is too small'],
    ['"nodes: too few"', 'a.yaml:3:8: nodes: too few'],
    ['"participants: too few"', 'a.yaml:1:1: participants: too few'],
    ['"length: too small"', 'a.yaml:4:9: config: length: too small'],
    ['"no"', 'a.yaml:4:9: config: no'],
  ])('%s', (why, expected) => {
    expect(refused(`config: { why: ${why} }`)).toBe(expected);
  });

  test('a trait has the values of all variants, of any kind', () => {
    const limit = (value: string) =>
      refused(`traits: { limit: ${value} }\nconfig: { why: traits }`).replace(/^.*?size: /, '');
    expect(['true', '7', 'auto'].map(limit)).toEqual(['{"limit":true}', '{"limit":7}', '{"limit":"auto"}']);
    expect(limit('[]')).toBe(
      'a.yaml:4:18: traits.limit: found an empty list, expected auto, or a number, or true or false',
    );
  });
});
