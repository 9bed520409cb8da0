import { expect, test } from 'vitest';
import { buildPanels } from '../../../extensions/study/panels.ts';
import { resultsOf } from './study-results.ts';

test('the panel of a distribution has its values as one more factor, and the panel of the plot comes first', () => {
  const text = 'repeat: 1\nmeasure: [time-outs, path length = 1, path length = 2]\nplot: { y: path length = 2 }';
  const [shares, other] = buildPanels(resultsOf(text, () => ({ values: {} })));
  const [{ name, levels, unit, levelAt }] = shares.factors;
  expect(shares.name).toBe('share of each path length');
  expect(other.name).toBe('time-outs');
  expect(name).toBe('path length');
  expect(unit).toBe('');
  expect(levels.map(({ number }) => number)).toEqual([1, 2]);
  expect(levelAt(0)).toEqual({ label: '1', number: 1, edits: [] });
  expect(shares.rows.map((row) => row.levels.map(({ label }) => label))).toEqual([['1'], ['2']]);
});
