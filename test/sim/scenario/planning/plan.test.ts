/** The top of a scenario in its plan, and plans that are made without a scenario. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import {
  defineMachine,
  defineSystem,
  MINUTE,
  SECOND,
  SetupError,
  type System,
  settings,
} from '../../../../sim/protocol.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { planOf } from '../../../../sim/scenario/plan-of.ts';
import { QUIET_NETWORK } from '../../../../sim/scenario/planning/defaults.ts';
import { echoSystem } from '../../../support/systems/echo-system.ts';
import { planned, problemsOfLines } from '../load-lines.ts';
import { name } from './selectors.ts';

describe('the top of a scenario', () => {
  test('two lines are a scenario, in a quiet network', () => {
    expect(planned('')).toEqual({
      code: 'own',
      isTested: false,
      configInputs: {
        defaults: [],
        unused: [],
        settings: expect.objectContaining({ patience: 3 }),
        traits: { answersTwice: false, order: 'fifo', rank: 1 },
      },
      system: expect.objectContaining({ name: 'echo' }),
      variant: 'plain',
      config: { timeoutUs: 500_000, nodes: 2, patience: 3, loud: false, order: 'fifo' },
      nodes: null,
      participants: [],
      seed: '1',
      durationUs: 10 * MINUTE,
      network: QUIET_NETWORK,
      churn: [],
      workload: [],
      actions: [],
      faultRates: [],
      supervise: [],
      expect: [],
      check: 'auto',
      strict: undefined,
      sampleUs: 3 * SECOND,
      measureFromUs: 0,
    });
  });

  test('configuration is settings, with the traits of the variant, with single traits in their place', () => {
    expect(planned('variant: eager\nnodes: 5\nconfig: { timeout: 2s }').config).toEqual({
      timeoutUs: 2 * SECOND,
      nodes: 5,
      patience: 3,
      loud: true,
      order: 'lifo',
    });
    expect(planned('variant: eager\ntraits: { order: fifo }').config).toMatchObject({ loud: true, order: 'fifo' });
    // A numeric trait takes any number.
    expect(planned('traits: { rank: 17 }').config).toBeDefined();
  });

  test('a seed is a text, however it is written', () => {
    expect(planned('seed: 42').seed).toBe('42');
    expect(planned('seed: "42"').seed).toBe('42');
    expect(planned('seed: 0x2A').seed).toBe('42');
    expect(planned('seed: spring').seed).toBe('spring');
    expect(planned('seed: 42', { seed: 7 }).seed).toBe('7');
    expect(planned('seed: 42', { seed: 'autumn' }).seed).toBe('autumn');
  });

  test('checks and samples', () => {
    expect(planned('check: event').check).toBe('event');
    expect(planned('check: 100ms').check).toBe(100_000);
    expect(planned('sample: 250ms').sampleUs).toBe(250_000);
    expect(planned('measure: { from: 2s }').measureFromUs).toBe(2_000_000);
    expect(planned('').measureFromUs).toBe(0);
  });

  test('a key without a value counts as missing', () => {
    expect(planned('faults:\n#  - { at: 1m, crash: n1 }\nexpect:\n')).toEqual(planned(''));
  });

  test('anchors and aliases', () => {
    const plan = planned('faults:\n  - { at: 1m, crash: &who [ 1, 2 ] }\n  - { at: 2m, restart: *who }\n');
    expect(plan.actions.map(({ action }) => action)).toEqual([
      { kind: 'crash', who: [name('1'), name('2')], restartAfterUs: null, guard: false },
      { kind: 'restart', who: [name('1'), name('2')] },
    ]);
  });
});

describe('an earlier end', () => {
  const yaml =
    'churn: { joins: 1/s }\nfaults: [ { at: 9m, crash: n1 } ]\nexpect: [ { someone is up: stable after 9m } ]\n';

  test('changes only the duration, so that the run is the beginning of the complete one', () => {
    expect(planned(yaml, { until: '2m' })).toEqual({ ...planned(yaml), durationUs: 2 * MINUTE });
    expect(planned(yaml, { until: '10m' })).toEqual(planned(yaml));
  });

  test.each([
    ['11m', "found 11m, expected at most the scenario's duration, 10m"],
    ['soon', 'found "soon", expected a duration such as 2m'],
    ['0', 'found "0", expected a duration such as 2m'],
  ])('at %s is refused', (until, message) => {
    expect(problemsOfLines(yaml, 'echo', { until })).toContain(message);
  });
});

describe('a plan from a few fields', () => {
  test('equals the plan of the same scenario', () => {
    const made = planOf(echoSystem, {
      variant: 'eager',
      settings: { timeout: '2s' },
      nodes: 4,
      seed: 9,
      durationUs: 10 * MINUTE,
      workload: [{ operation: 'ping', arrivals: { kind: 'rate', perSecond: 5 } }],
      churn: [{ joinsPerSecond: 1 }],
      actions: [{ atUs: MINUTE, action: { kind: 'heal' } }],
    });
    const { system: _, ...loaded } = planned(
      'variant: eager\nconfig: { timeout: 2s }\nnodes: 4\nseed: 9\nworkload: { ping: { rate: 5/s } }\nchurn: { joins: 1/s }\nfaults: { at: 1m, heal: all }',
    );
    expect(JSON.parse(JSON.stringify(made))).toMatchObject(JSON.parse(JSON.stringify(withoutPlaces(loaded))));
  });

  test('has the defaults of a scenario, and lasts a minute', () => {
    const { system: _, ...made } = planOf(echoSystem, { faultRates: [{ action: { kind: 'heal' }, perSecond: 2 }] });
    const loaded = planned('faults: { rate: 2/s, heal: all }', { overrides: ['duration=1m'] });
    expect(withoutPlaces(loaded)).toMatchObject(withoutPlaces(made));
  });

  test('refuses an unknown variant', () => {
    expect(() => planOf(echoSystem, { variant: 'lazy' })).toThrow('echo has no variant "lazy"');
  });
});

function withoutPlaces(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (key, each) => (key === 'place' ? null : each));
}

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

test('a larger run has fewer samples, and a short one at most one in a millisecond', () => {
  const periods = [8, 2_000, 10_000, 1_000_000].map((nodes) => planned(`nodes: ${nodes}`).sampleUs);
  expect(periods[1]).toBe(periods[0]);
  expect(periods[2]).toBeGreaterThan(periods[1]);
  expect(periods[3]).toBeGreaterThan(periods[2]);
  expect(planned('', { overrides: ['duration=1500us'] }).sampleUs).toBe(1_000);
});
