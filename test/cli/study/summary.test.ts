import { expect, test } from 'vitest';
import { plotFile } from '../../../cli/study/plot-file.ts';
import { listChanges, mergeEntries, summarize } from '../../../cli/study/summary.ts';
import { heading } from '../../../sim/tools/study/format.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

/** Two cells with these runs, in a study whose main measure is another one. */
function summaryOf(before: readonly number[], after: readonly number[], name = 'time-outs') {
  const study = `vary: { nodes: [8, 9] }\nrepeat: ${before.length}\nmeasure: [members, ${name}]`;
  return summarize(
    resultsOf(study, (set, seed) => ({
      fingerprint: set,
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
  ['unclear', [2, 2], [3, 3]],
  ['+50%', [2, 2, 2], [3, 3, 3]],
  ['unclear', [2], [3]],
  ['unclear', [0, 0], [0, 0]],
  ['equal', [1, 2, 3, 4, 5], [1, 2, 3, 4, 5]],
])('the change is %s from %j to %j', (text, before, after) => {
  expect(listChanges(summaryOf(before, after).all[1])[0].text).toBe(text);
});

test.each([
  ['+10 points', [0.09, 0.1, 0.11]],
  ['unclear', [0.01, 0.01, 0.28]],
])('a share changes by %s from 0 to %j', (text, after) => {
  expect(listChanges(summaryOf([0, 0, 0], after, 'lookups wrong').all[1])[0].text).toBe(text);
});

test.each([
  ['equal', [499, 500, 501], '500.0'],
  ['close, with a narrow interval', [502, 501, 500], '500.0 to 501.0'],
  ['close, but significant', [500, 501, 502], undefined],
  ['equal, with a wide interval', [400, 500, 600], undefined],
  ['far apart, with a wide interval', [400, 600, 900], undefined],
])('a measure whose means are %s (%j) has the line %s', (_, after, text) => {
  expect([...summaryOf([499, 500, 501], after).lists.values()].flat().map(mergeEntries).at(1)?.value).toBe(text);
});

test('single runs do not show that nothing changes', () => {
  expect(summaryOf([2], [2]).lists.size).toBe(0);
});

test('the bound of a share is one point', () => {
  const count = (step: number) =>
    summaryOf([0.998, 0.998, 0.998], [0.998 - step, 0.998, 0.999], 'lookups correct').columns.length;
  expect([0.001, 0.01].map(count)).toEqual([0, 1]);
});

test.each([
  ['expectations met', /too few runs/],
  ['lookups correct', /No change/],
])('five flawless runs of 1,000 lookups list "%s" under %s', (name, title) => {
  const { lists } = summaryOf([1, 1, 1, 1, 1], [1, 1, 1, 1, 1], name);
  expect([...lists.keys()].at(-1)).toMatch(title);
});

test('a number says if runs are missing from it', () => {
  const [{ entries }] = summaryOf([1, 2, 3], [1, 3]).columns;
  expect(entries.map(({ caveat }) => caveat)).toEqual(['', '2 of 3 runs']);
});

test('a table and a plot say per what a rate is', () => {
  const { columns } = summaryOf([1, 1], [2, 2], 'maintenance rate');
  for (const text of [heading('', columns[0].scale), plotFile(columns[0])]) expect(text).toContain('per peer');
});

test.each([
  ['Number of hops per path.', 0],
  ['Hops per peer.', 1],
])('the terminal prints the definition "%s" of path length (hops) %i times', (description, count) => {
  const results = resultsOf('repeat: 1\nmeasure: path length', () => ({ values: {} }));
  const [measure] = results.study.measures;
  results.study.measures[0] = { ...measure, metric: { ...measure.metric, description } };
  expect(summarize(results).definitions).toHaveLength(count);
});

test('a plot says if it cuts an interval or its axis', () => {
  const count = plotFile(summaryOf([0, 0, 3], [50, 51, 52]).columns[0]);
  expect(count).toContain('cut off at 0');
  expect(count).not.toMatch(/>−|not begin at 0/);
  expect(plotFile(summaryOf([0.9, 0.9], [0.99, 0.99], 'lookups correct').columns[0])).toContain('not begin at 0');
});
