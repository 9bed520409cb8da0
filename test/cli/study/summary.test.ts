import { expect, test } from 'vitest';
import { plotFile } from '../../../cli/study/plot-file.ts';
import { mergeEntries, summarize } from '../../../cli/study/summary.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

/** Two cells with these runs, in a study whose main measure is another one. */
function summaryOf(before: readonly number[], after: readonly number[], name = 'time-outs') {
  const study = `vary: { nodes: [8, 9] }\nrepeat: ${before.length}\nmeasure: [members, ${name}]`;
  return summarize(
    resultsOf(study, (set, seed) => ({
      values: { members: 1, 'lookups judged': 1_000, [name]: (set.includes('nodes=8') ? before : after)[seed - 1] },
    })),
  );
}

test.each([
  ['+10%', [90, 100, 110], [99, 110, 121]],
  ['-50%', [90, 100, 110], [45, 50, 55]],
  ['×3', [90, 100, 110], [270, 300, 330]],
  ['×0.001', [999, 1_000, 1_001], [1, 1, 1]],
  ['+50 contacts', [0, 0, 3], [50, 51, 52]],
  ['within noise', [90, 100, 110], [140, 90, 130]],
  ['–', [2, 2], [3, 3]],
  ['+50%', [2, 2, 2], [3, 3, 3]],
  [undefined, [2], [3]],
])('the change is %s from %j to %j', (text, before, after) => {
  expect(summaryOf(before, after).columns[0].changes.at(0)?.text).toBe(text);
});

test.each([
  ['+10 points', [0.09, 0.1, 0.11]],
  ['within noise', [0.01, 0.01, 0.28]],
])('a share changes by %s from 0 to %j', (text, after) => {
  expect(summaryOf([0, 0, 0], after, 'lookups wrong').columns[0].changes[0].text).toBe(text);
});

test.each([
  ['equal', [499, 500, 501], '500.0'],
  ['close, and within noise', [502, 501, 500], '500.0 to 501.0'],
  ['close, but significant', [500, 501, 502], undefined],
  ['within noise, but far apart', [400, 600, 900], undefined],
])('a measure whose means are %s (%j) has the line %s', (_, after, text) => {
  expect(summaryOf([499, 500, 501], after).unchanged.map(mergeEntries).at(1)?.value).toBe(text);
});

test('a number says if runs are missing from it', () => {
  const [{ entries }] = summaryOf([1, 2, 3], [1, 3]).columns;
  expect(entries.map(({ caveat }) => caveat)).toEqual(['', '(2 of 3 runs)']);
});

test('a table and a plot say per what a rate is', () => {
  const { columns, definitions } = summaryOf([1], [2], 'maintenance rate');
  for (const text of [definitions[0], plotFile(columns[0])]) expect(text).toContain('per peer');
});

test('a plot says if it cuts an interval or its axis', () => {
  const count = plotFile(summaryOf([0, 0, 3], [50, 51, 52]).columns[0]);
  expect(count).toContain('cut off at 0');
  expect(count).not.toMatch(/>−|not begin at 0/);
  expect(plotFile(summaryOf([0.9], [0.99], 'lookups correct').columns[0])).toContain('not begin at 0');
});
