import { expect, test } from 'vitest';
import { plotFile } from '../../../cli/study/plot-file.ts';
import { mergeEntries, summarize } from '../../../cli/study/summary.ts';
import { mergeWarnings } from '../../../cli/study/text.ts';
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
  ['unclear', [90, 100, 110], [140, 90, 130]],
  ['–', [2, 2], [3, 3]],
  ['+50%', [2, 2, 2], [3, 3, 3]],
  [undefined, [2], [3]],
])('the change is %s from %j to %j', (text, before, after) => {
  expect(summaryOf(before, after).columns[0].changes.at(0)?.text).toBe(text);
});

test.each([
  ['+10 points', [0.09, 0.1, 0.11]],
  ['unclear', [0.01, 0.01, 0.28]],
])('a share changes by %s from 0 to %j', (text, after) => {
  expect(summaryOf([0, 0, 0], after, 'lookups wrong').columns[0].changes[0].text).toBe(text);
});

test.each([
  ['equal', [499, 500, 501], '500.0'],
  ['close, with a narrow interval', [502, 501, 500], '500.0 to 501.0'],
  ['close, but significant', [500, 501, 502], undefined],
  ['equal, with a wide interval', [400, 500, 600], undefined],
  ['far apart, with a wide interval', [400, 600, 900], undefined],
])('a measure whose means are %s (%j) has the line %s', (_, after, text) => {
  expect(summaryOf([499, 500, 501], after).unchanged.map(mergeEntries).at(1)?.value).toBe(text);
});

test('single runs do not show that nothing changes', () => {
  expect(summaryOf([2], [2]).unchanged).toEqual([]);
});

test('the bound of a share is one point', () => {
  const count = (step: number) =>
    summaryOf([0.998, 0.998, 0.998], [0.998 - step, 0.998, 0.999], 'lookups correct').columns.length;
  expect([0.001, 0.01].map(count)).toEqual([0, 1]);
});

test.each([
  [undefined, [199, 200, 201]],
  ['10', [120, 150, 180]],
  ['30', [50, 100, 150]],
])('the advice is --repeat %s from 100 to %j', (runs, after) => {
  expect(/--repeat (\d+)/.exec(summaryOf([100, 100, 100], after).advice)?.[1]).toBe(runs);
});

test.each([
  [[90, 60, 30, 10, 30, 50, 70, 90], '2 → 5, 2 → 9'],
  [[10, 30, 90, 90, 70, 50, 30, 20], '2 → 4, 2 → 9'],
  [[10, 20, 30, 40, 50, 60, 60, 60], '2 → 9'],
])('the sweep %j compares %s', (means, labels) => {
  const results = resultsOf(
    'vary: { nodes: [2, 3, 4, 5, 6, 7, 8, 9] }\nrepeat: 3\nmeasure: time-outs',
    (set, seed) => ({
      values: { 'time-outs': means[Number(set.at(-1)) - 2] * (100 + seed) },
    }),
  );
  const [{ changes }] = summarize(results).columns;
  expect(changes.flatMap((change) => change.labels).join(', ')).toBe(labels);
});

test('warnings merge only if they say the same', () => {
  const mixed = (name: string, runs: number) => `mixed in ${runs} of 5 runs (n 8). With seed 1: "${name}" has ${runs}.`;
  const others = ['"a" has no value (n 8).', '"b" has no value (n 9).', 'n had no effect.'];
  expect(mergeWarnings([mixed('a', 5), ...others, mixed('b', 5), mixed('c', 1)])).toEqual([
    `${mixed('a', 5)} Likewise "b", "c" in 1 of 5 runs (n 8).`,
    ...others,
  ]);
});

test('a number says if runs are missing from it', () => {
  const [{ entries }] = summaryOf([1, 2, 3], [1, 3]).columns;
  expect(entries.map(({ caveat }) => caveat)).toEqual(['', '(2 of 3 runs)']);
});

test('a table and a plot say per what a rate is', () => {
  const { columns, definitions } = summaryOf([1, 1], [2, 2], 'maintenance rate');
  for (const text of [definitions[0], plotFile(columns[0])]) expect(text).toContain('per peer');
});

test('a plot says if it cuts an interval or its axis', () => {
  const count = plotFile(summaryOf([0, 0, 3], [50, 51, 52]).columns[0]);
  expect(count).toContain('cut off at 0');
  expect(count).not.toMatch(/>−|not begin at 0/);
  expect(plotFile(summaryOf([0.9, 0.9], [0.99, 0.99], 'lookups correct').columns[0])).toContain('not begin at 0');
});
