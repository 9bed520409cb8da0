import { expect, test } from 'vitest';
import { compareWithBand, compareWithPublished } from '../../../../sim/tools/study/comparison.ts';
import { resultsOf } from '../../../support/sim/study-results.ts';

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
