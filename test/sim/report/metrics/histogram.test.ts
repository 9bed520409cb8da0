import { describe, expect, test } from 'vitest';
import { binsOf, buildHistogram } from '../../../../sim/report/metrics/histogram.ts';
import { histogramRows, listDistributions } from '../../../../sim/report/tables.ts';
import { ask, clerksReport, script } from '../../../support/systems/clerks.ts';

describe('a histogram', () => {
  const of = (...values: readonly number[]) => buildHistogram(Float64Array.from(values));

  test.each([
    [[0, 3], 0, 1, 4],
    [[0, 19], 0, 1, 20],
    [[0, 20], 0, 2, 11],
    [[0, 38], 0, 2, 20],
    [[0, 39], 0, 5, 8],
    [[0, 95], 0, 5, 20],
    [[0, 96], 0, 10, 10],
    [[101, 121], 100, 2, 11],
    [[-21, -1], -22, 2, 11],
    [[0.5, 3], 0.4, 0.2, 14],
    [[0, 0], 0, 0, 1],
    [[-1 - 1e-9, -1], -1 - 1e-9, 0, 1],
    [[1, 1 + 1.5e-9], 1, 0, 1],
  ])('of %j begins at %d with the width %d, in %d bins', (values, from, width, bins) => {
    const histogram = of(...values);
    expect(histogram.from).toEqual(from);
    expect(histogram.width).toEqual(width);
    expect(histogram.counts.length).toEqual(bins);
  });

  test('tells values apart that differ by more than rounding errors', () => {
    expect(of(1, 1 + 3e-9).width).toBe(2e-10);
  });

  test('has a value on an edge in the bin that begins there', () => {
    const bins = binsOf(of(0, 0.3, 0.6, 0.6999999, 0.7, 1)).filter(({ count }) => count > 0);
    expect(bins.map(({ from, to, count }) => [from, to, count])).toEqual([
      [0, 0.1, 1],
      [0.3, 0.4, 1],
      [0.6, 0.7, 2],
      [0.7, 0.8, 1],
      [1, 1.1, 1],
    ]);
  });

  test('has edges with twelve digits', () => {
    expect(binsOf({ from: 1 / 3, width: 0, counts: [1] })[0].from).toBe(0.333333333333);
  });
});

describe('distributions', () => {
  const names = (...entries: readonly string[]) =>
    listDistributions(clerksReport(script(...entries))).map(({ name }) => name);

  test('have the latency of the good answers only if there are others too', () => {
    expect(names(ask('1s'))).toEqual(['asks latency', 'visits', 'wait']);
    expect(names(ask('1s'), ask('1s', '1ms', 'wrong'))).toEqual([
      'asks latency',
      'asks correct latency',
      'visits',
      'wait',
    ]);
    expect(names(ask('1s', '1ms', 'wrong'))).toEqual(['asks latency', 'visits', 'wait']);
  });

  test('have no latency that is always 0, or was never measured', () => {
    expect(names(ask('1s', '0'))).toEqual(['visits', 'wait']);
    expect(names(ask('1s', '1m'))).toEqual([]);
  });
});

test('a latency of one microsecond has its distribution', () => {
  expect(listDistributions(clerksReport(script(ask('1s', '1us'))))[0].name).toBe('asks latency');
});

test('the table has a row for each bin of each distribution', () => {
  expect(
    histogramRows(clerksReport(script(ask('1s', '1us'), ask('1s', '2us'), ask('1s', '2us')))).map(String),
  ).toMatchInlineSnapshot(`
    [
      "name,unit,from,to,count,cdf",
      "asks latency,us,1,2,1,0.3333333333333333",
      "asks latency,us,2,3,2,1",
      "visits,,1,1,3,1",
      "wait,us,1,2,1,0.3333333333333333",
      "wait,us,2,3,2,1",
    ]
  `);
});
