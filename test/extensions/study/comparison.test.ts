import { expect, test } from 'vitest';
import { compareWithBand, compareWithPublished } from '../../../extensions/study/comparison.ts';
import { resultsOf } from './study-results.ts';

test('a band includes its ends, and a missing figure is outside of it', () => {
  const published = { value: 0, band: [-1, 2] } as const;
  expect([-1.1, -1, 2, 2.1, null].map((mean) => compareWithBand({ mean }, published))).toEqual([
    'outside',
    'within',
    'within',
    'outside',
    'outside',
  ]);
  expect(compareWithBand({ mean: 1 }, { value: 1, band: null })).toBeNull();
  const results = resultsOf('repeat: 1\npublished: [[time-outs, within], [0, 1]]', () => ({ values: {} }));
  expect(compareWithPublished(results).map(({ agreement }) => agreement)).toEqual(['outside']);
});

test.each([
  [1, 'outside'],
  [5, 'inconclusive'],
  [9, 'inconclusive'],
])('the times 5, 5 and a censored one, against %d, are %s', (value, agreement) => {
  const results = resultsOf(`repeat: 3\npublished: [[time-outs, within], [${value}, 1]]`, (_, seed) =>
    seed === 3 ? { values: {}, unended: ['time-outs'] } : { values: { 'time-outs': 5 } },
  );
  expect(compareWithPublished(results)).toMatchObject([{ agreement }]);
});

test.each([
  [2, 'inconclusive'],
  [3, 'outside'],
])('a mean outside the band, if a random fault has struck %i of 5 runs, is %s', (struck, agreement) => {
  const results = resultsOf('repeat: 5\npublished: [[time-outs, within], [50, 1]]', (_, seed) => ({
    values: { 'time-outs': seed },
    conditions: { absentFaults: seed <= struck ? [] : ['A crash by churn'] },
  }));
  expect(compareWithPublished(results)).toMatchObject([{ agreement }]);
});
