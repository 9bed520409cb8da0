/** The variations of a scenario: valid, within its limits, and one for each seed. */
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { countEach, indices } from '../../../../../sim/base/collections.ts';
import { SECOND } from '../../../../../sim/index.ts';
import { disturbanceEnds } from '../../../../../sim/scenario/planning/actions.ts';
import {
  asRawMap,
  entriesOf,
  type RawMap,
  readDuration,
  readProbability,
} from '../../../../../sim/scenario/syntax/raw.ts';
import { createHuntBase, scenarioForSeed } from '../../../../../sim/tools/hunt/variation/swarm.ts';
import { suggestFaults, summarizeVariation } from '../../../../../sim/tools/hunt/variation-summary.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { inLine } from '../../../../support/lines-of.ts';
import { greeters, systems } from '../../../../support/systems/greeters.ts';
import { systems as index } from '../../../../support/systems/index-system.ts';
import { testTranscripts } from '../../../../support/transcripts.ts';
import { scenarioWith, variationsOf } from '../toy-hunts.ts';

describe('the variations', () => {
  const scenario = scenarioWith(`nodes: 6, duration: 10m, network: { latency: { exponential: 40ms }, loss: 10% },
    churn: { joins: 0.1/s, crashes: 0.1/s, until: 6m }, workload: [ greet: { rate: 1/s }, greet: { rate: 0.1/s } ],
    faults: [
      { at: 1m, crash: { nodes: any 3, restart: after 30s } },
      { at: 2m, degrade: { loss: 50%, for: 1m } },
      { rate: 1/min, until: 5m, pause: { nodes: any, for: 10s } } ],
    expect: [ all are up: stable within 4m of the last fault ],
    hunt: { nodes: [ 3, 9 ], vary: { config.beat: [ 1s, 2s, 7s ] } }`);
  const drawn = variationsOf(scenario, 25);
  const valuesOf = (read: (each: RawMap) => unknown) => new Set(drawn.map(read));

  test('are the same for the same seed, and differ between seeds', () => {
    expect(variationsOf(scenario, 25)).toEqual(drawn);
    expect(valuesOf((each) => JSON.stringify({ ...each, seed: 0 })).size).toBe(drawn.length);
  });

  test('keep the expectations, the duration, and the ranges for the shrinker', () => {
    for (const each of drawn)
      expect(each).toMatchObject({ expect: scenario.expect, duration: '10m', hunt: { nodes: [3, 9] } });
  });

  test('stay within the limits of the scenario', () => {
    for (const each of drawn) {
      expect(each.nodes).toBeOneOf([3, 4, 5, 6, 7, 8, 9]);
      expect(asRawMap(each.network).loss).toBeLessThanOrEqual(0.1);
      for (const degrade of entriesOf(each, 'faults').flatMap((fault) => (fault.degrade as RawMap) ?? [])) {
        expect(readProbability(degrade.loss)).toBeLessThanOrEqual(0.5);
        expect(readDuration(degrade.for)).toBeLessThanOrEqual(60 * SECOND);
      }
    }
  });

  test('use all values of a setting', () => {
    expect(valuesOf(({ config }) => asRawMap(config).beat)).toEqual(new Set(['1s', '2s', '7s']));
  });

  test.each(['crash', 'degrade', 'pause'])('leave out %s only sometimes', (name) => {
    expect(valuesOf((each) => entriesOf(each, 'faults').some((fault) => name in fault)).size).toBe(2);
  });

  test('have a workload, and a fault or churn that ends in time for the deadline', () => {
    for (const each of drawn) {
      const plan = planFromRaw(each, systems);
      const ends = [...disturbanceEnds(plan), ...plan.churn.map(({ untilUs }) => untilUs)];
      expect(ends).not.toEqual([]);
      expect(Math.max(...ends)).toBeLessThanOrEqual(360 * SECOND);
      expect(plan.workload).not.toEqual([]);
    }
  });
});

test('without expectations, each property must be true at the end, and the clients are quiet before', () => {
  for (const each of variationsOf(scenarioWith('workload: { greet: { rate: 1/s } }'), 5)) {
    expect(entriesOf(each, 'expect').flatMap(Object.keys)).toEqual(Object.keys(greeters.properties));
    expect(each.workload).toMatchObject([{ greet: { until: '6s' } }]);
  }
});

test.each([
  ['crash: any', '6s'],
  ['crash: { nodes: any, restart: after 2s }', '4s'],
  ['isolate: { nodes: any, for: 1s }', '5s'],
])('a fault with a rate such as %s begins until %s', (fault, until) => {
  expect(variationsOf(scenarioWith(`faults: { rate: 1/s, ${fault} }, hunt: { aim: [] }`), 1)).toMatchObject([
    { faults: [{ until }] },
  ]);
});

/*
 * What the seeds make of one part of a scenario. A question is the path of that part, the number of
 * seeds, and what differs from the scenario above it. The answer has each value with its count.
 *
 *     > network.latency 20: { hunt: { latency: [ 1ms, 9ms ] } }
 *     > base: {}         when faults end, and what is expected
 *     > varied: {}       what the report says
 */
testTranscripts('test/sim/tools/hunt/variation/testdata/swarm', (text) => (question) => {
  const toys = new Map([...systems, ...index]);
  const [[asked, keys]] = Object.entries(parse(question) as Record<string, RawMap>);
  const scenario = { ...parse(text), ...keys };
  const plan = planFromRaw(scenario, toys);
  const created = createHuntBase(scenario, plan);
  // `aims.test.ts` has the aims.
  const base = { ...created, asWritten: null, aims: { ...created.aims, allowed: [] } };
  const { durationUs, untilUs, quietClients } = base;
  if (asked === 'base') return [inLine({ durationUs, untilUs, quietClients }), inLine(base.scenario)];
  if (asked === 'varied') return [inLine(summarizeVariation(base))];
  if (asked === 'proposed') return suggestFaults(base, plan.system);
  const [path, seeds] = asked.split(' ');
  const partOf = (drawn: RawMap) => path.split('.').reduce((part, key) => part?.[key] as RawMap, drawn);
  const parts = indices(Number(seeds)).map((seed) => inLine(partOf(scenarioForSeed(base, String(seed), toys))));
  return [...countEach(parts)].map(([part, count]) => `${count} × ${part}`);
});

test('variations shift a regular fault, keep its period, and weaken a share within its set', () => {
  const scenario = scenarioWith(`nodes: 6, duration: 10m, hunt: { until: 5m },
    faults: [ { every: 1m, crash: { nodes: any, restart: after 10s } }, { at: 1m, leave: any 50% of 0-3 } ]`);
  const plans = variationsOf(scenario, 25).map((each) => planFromRaw(each, systems));
  const regular = plans.flatMap(({ faultRates }) => faultRates);
  expect(new Set(regular.map(({ everyUs }) => everyUs))).toEqual(new Set([60 * SECOND]));
  expect(new Set(regular.map(({ fromUs }) => fromUs)).size).toBeGreaterThan(5);
  expect(Math.max(...plans.flatMap(disturbanceEnds))).toBeLessThanOrEqual(300 * SECOND);
  const shares = plans.flatMap(({ actions }) =>
    actions.map(({ label }) => Number(/any (\d+)% of 0-3/.exec(label)?.[1])),
  );
  expect(Math.max(...shares)).toBeLessThanOrEqual(50);
  expect(Math.min(...shares)).toBeLessThan(25);
});

test.each([
  ['workload', 'workload: { greet: { rate: 1/s, from: 4m } }', 120],
  ['workload', 'workload: { greet: { rate: 1/s, from: 3m, until: 3m10s } }', 170],
  ['churn', 'churn: { joins: 1/s, from: 4m }', 120],
  ['faultRates', 'faults: { rate: 1/s, from: 4m, leave: any }', 120],
])('a late entry of %s keeps its length, and ends when the faults must: %s', (key, entry, fromSeconds) => {
  for (const variation of variationsOf(scenarioWith(`duration: 5m, ${entry}`), 3))
    expect(planFromRaw(variation, systems)[key]).toMatchObject([
      { fromUs: fromSeconds * SECOND, untilUs: 180 * SECOND },
    ]);
});
