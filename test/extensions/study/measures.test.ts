import { describe, expect, test } from 'vitest';
import { measureRun, measureValue, shareNamed, toObservation } from '../../../extensions/study/measures.ts';
import type { System } from '../../../sim/index.ts';
import { availableMeasures, EXPECTATIONS_MET } from '../../../sim/scenario/language/measures.ts';
import { testUnknownMeasures } from '../../sim/scenario/recovery/unknown-measures.ts';
import { inLine } from '../../support/lines-of.ts';
import { runText, SYSTEMS } from '../../support/load-text.ts';
import { HEAD, read } from './studies.ts';

describe('the value of a measure', () => {
  const values = { a: 1, 'a mean': 2, 'b mean': 3, 'b = 1': 0.5, 'b count': 8, 'expectations met': 1 };

  test.each([
    ['a', 1],
    ['b', 3],
    ['c', null],
    ['hop count', null],
    ['discount', null],
    ['b = 1', 0.5],
    ['b = 2', 0],
    ['c = 2', null],
  ])('"%s" is %s', (name, value) => {
    expect(measureValue(values, { name })).toBe(value);
  });

  test('is 0 for the count of a distribution without values', () => {
    expect(measureValue(values, { name: 'c count', query: { name: 'c', statistic: 'count' } })).toBe(0);
  });

  test('has its trials, and a run that broke has none', () => {
    const share = { name: 'b = 1', unit: 'ratio', description: '', shareOf: 'b count' };
    expect(toObservation({ values }, share)).toEqual({ value: 0.5, trials: 8, isUnended: false });
    expect(toObservation({ values }, EXPECTATIONS_MET)).toEqual({ value: 1, trials: 1, isUnended: false });
    const time = { name: 'a', unit: 'us', description: '' };
    expect(toObservation({ values, unended: ['a'] }, time)).toEqual({ value: 1, trials: null, isUnended: true });
    expect(toObservation({ values, unended: ['a'], broke: '' }, time)).toEqual({
      value: null,
      trials: null,
      isUnended: false,
    });
  });
});

test('an unknown measure gets all near names, and no hint if there is none', () => {
  const hintFor = (name: string) => /hint: (.*)/.exec(String(read(`${HEAD}measure: ${name}`)))?.[1];
  expect(['path length p9', 'qqqqqqqqqqqqqqqqqqqqqqqqqqqqqq'].map(hintFor)).toMatchInlineSnapshot(`
    [
      "did you mean "path length p1" or "path length p5" or "path length p90"?",
      undefined,
    ]
  `);
});

const greeters = SYSTEMS.get('greeters') as System;

test('each measure of a study has the unit and the description of its metric', () => {
  const known = availableMeasures(greeters);
  const names = [
    'expectations met',
    'greetings correct',
    'greetings correct mean',
    'greetings latency',
    'heard',
    'heard count',
    'heard p99',
  ];
  expect(
    [...names.map((name) => known.get(name)), shareNamed('heard = 12', known)].map((each) =>
      inLine(each && { ...each, metric: each.metric?.kind }),
    ),
  ).toMatchInlineSnapshot(`
    [
      "{ name: expectations met, unit: ratio, description: Share of the runs in which all expectations of the scenario hold. }",
      "{ name: greetings correct, unit: ratio, description: Share of the judged greetings with the verdict "correct": The other one answered., shareOf: greetings judged, query: { name: greetings correct, statistic: null }, metric: share }",
      "undefined",
      "{ name: greetings latency, unit: us, description: Time from invocation to return of the greetings that ended., query: { name: greetings latency, statistic: null }, metric: latency }",
      "{ name: heard, unit: beats, description: Beats that the other one had heard., query: { name: heard, statistic: null }, metric: own }",
      "{ name: heard count, unit: , description: Beats that the other one had heard. The number of values., query: { name: heard, statistic: count }, metric: own }",
      "{ name: heard p99, unit: beats, description: Beats that the other one had heard. 99th percentile., query: { name: heard, statistic: p99 }, metric: own }",
      "{ name: heard = 12, unit: ratio, description: Share of the values of "heard" that are 12., query: { name: heard, statistic: mean }, metric: own, shareOf: heard count }",
    ]
  `);
  expect(['heard', 'herd = 1', 'heard = x', 'heard = 1 or so'].map((name) => shareNamed(name, known))).toEqual(
    new Array(4).fill(undefined),
  );
});

test.each(['', ' max', ' = 0'])('a metric with a label is the same measure under either name: "timeouts%s"', (end) => {
  const simulation = runText(
    `{ system: chord, nodes: 8, duration: 30s, config: { rpcTimeout: 500ms }, network: { loss: 20% },
      workload: [lookup: { rate: 2/s }] }`,
  );
  const known = availableMeasures(simulation.plan.system);
  const observe = (name: string) =>
    toObservation(measureRun(simulation, false), known.get(name) ?? shareNamed(name, known));
  expect(observe(`timeouts${end}`)).toEqual(observe(`time-outs${end}`));
  expect(observe(`timeouts${end}`).value).toBeGreaterThan(0);
});

describe('an unknown measure in a study', () => testUnknownMeasures((name) => String(read(`${HEAD}measure: ${name}`))));
