/** The levels of factors and panels, and what a study keeps of its runs. */
import { describe, expect, test } from 'vitest';
import { Problems } from '../../sim/scenario/problem.ts';
import { parseFactor } from '../../sim/study/factors.ts';
import { displayEstimate, finiteValues } from '../../sim/study/format.ts';
import { buildPanels } from '../../sim/study/panels.ts';
import { Results } from '../../sim/study/results.ts';
import { computeEstimate } from '../../sim/study/statistics.ts';
import { HEAD, read, studyWith } from '../support/sim/studies.ts';
import { resultsOf } from '../support/sim/study-results.ts';
import { ofValues } from './outcomes.ts';

const factorFor = (written: unknown) => parseFactor('a', written, { kind: 'random', cells: 1 }, new Problems('a.yaml'));

describe('a factor', () => {
  test.each([
    [0.00000000001, ['1', '1.00000000001']],
    [0.000000000014, ['1', '1.00000000001']],
  ])('in steps of %d has twelve digits', (step, labels) => {
    const { levels } = factorFor({ from: 1, to: 1.000000000015, step: step.toFixed(12) }) ?? {};
    expect(levels?.map(({ label }) => label)).toEqual(labels);
  });

  test('gives each level an equal part of the places', () => {
    const factor = factorFor(['x', 'y']);
    expect([0, 0.499, 0.5, 0.999].map((place) => factor?.levelAt(place).label)).toEqual(['x', 'x', 'y', 'y']);
  });

  test.each([
    [7, 7],
    ['2s', 2_000_000],
    ['30/m', 0.5],
    ['5%', 0.05],
    ['2kB', 2_000],
    ['many', null],
    [true, null],
    [['2s'], null],
  ])('has for %j the number %s', (value, number) => {
    expect(factorFor([value])?.levels[0].number).toBe(number);
  });

  test('knows where the study has each of its values', () => {
    const placesIn = (written: unknown) =>
      factorFor(written)?.levels.flatMap(({ edits }) => edits.map(({ path, at }) => `${path} ${at.join('/')}`));
    expect(placesIn([8, 9])).toEqual(['a vary/a/0', 'a vary/a/1']);
    expect(placesIn({ nodes: [8] })).toEqual(['nodes vary/a/nodes/0']);
    expect(placesIn({ nodes: { from: 1, to: 2, step: 2 } })).toEqual(['nodes vary/a/nodes']);
    expect(placesIn({ low: { nodes: 8, seed: 1 } })).toEqual(['nodes vary/a/low/nodes', 'seed vary/a/low/seed']);
  });
});

test('the panel of a distribution has its values as one more factor, and the panel of the plot comes first', () => {
  const text = 'repeat: 1\nmeasure: [time-outs, path length = 1, path length = 2]\nplot: { y: path length = 2 }';
  const [shares, other] = buildPanels(resultsOf(text, () => ({ values: {} })));
  const [{ name, levels, unit, levelAt }] = shares.factors;
  expect([shares.name, other.name, name, unit]).toEqual(['share of each path length', 'time-outs', 'path length', '']);
  expect([levels.map(({ number }) => number), levelAt(0)]).toEqual([[1, 2], { label: '1', number: 1, edits: [] }]);
  expect(shares.rows.map((row) => row.levels.map(({ label }) => label))).toEqual([['1'], ['2']]);
});

test('the cells of a random design have no differences', () => {
  const text = 'design: { random: 2 }\nvary: { nodes: { from: 8, to: 70 } }\nrepeat: 1\nmeasure: time-outs';
  expect(resultsOf(text, () => ({ values: { 'time-outs': 1 } })).differences(0)).toEqual([]);
});

test('the task of a run is made only once', () => {
  const results = new Results(studyWith('repeat: 1'));
  expect(results.missing()[0]).toBe(results.missing()[0]);
});

test('a single run is shown without an interval, and an end that is infinite is not plotted', () => {
  const single = computeEstimate(ofValues([3]));
  expect(single && finiteValues(displayEstimate(single, { isMedian: false }))).toEqual([3]);
  expect(finiteValues({ value: 2, interval: [1, Infinity] })).toEqual([2, 1]);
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
