import { expect, test } from 'vitest';
import { plotFile } from '../../../../extensions/study/cli/plot-file.ts';
import { describeListed, listChanges, mergeEntries, summarize } from '../../../../extensions/study/cli/summary.ts';
import { heading } from '../../../../extensions/study/format.ts';
import { resultsOf } from '../study-results.ts';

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
  ['unclear', [1, 2, 3, 4, 5], [1, 2, 3, 4, 5]],
  ['equal', Array(60).fill(0), Array(60).fill(0)],
  // Significant, but the interval or the size is within the negligible range.
  ['negligible', [90, 100, 110], [92, 102, 112]],
  ['unclear', [90, 100, 110], [93, 104, 115]],
  // The last run has no partner, and so counts neither for the test nor for the size.
  ['+10%', [90, 100, 110, 900], [99, 110, 121]],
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
  ['close, but significant', [500, 501, 502], '500.0 to 501.0'],
  ['equal, with a wide interval', [400, 500, 600], undefined],
  ['far apart, with a wide interval', [400, 600, 900], undefined],
])('a measure whose means are %s (%j) has the line %s', (_, after, text) => {
  expect(summaryOf([499, 500, 501], after).listed.map(mergeEntries).at(1)?.value).toBe(text);
});

test('single runs do not show that nothing changes', () => {
  expect(summaryOf([2], [2]).listed).toEqual([]);
});

test('the bound of a share is one point', () => {
  const count = (step: number) =>
    summaryOf([0.998, 0.998, 0.998], [0.998 - step, 0.998, 0.999], 'lookups correct').columns.length;
  expect([0.001, 0.01].map(count)).toEqual([0, 1]);
});

test.each([
  ['expectations met', /Equal so far/],
  ['lookups correct', /No change/],
])('five flawless runs of 1,000 lookups say of "%s": %s', (name, title) => {
  const { listed } = summaryOf([1, 1, 1, 1, 1], [1, 1, 1, 1, 1], name);
  expect(describeListed(listed.at(-1))).toMatch(title);
});

test('a number says if runs are missing from it', () => {
  const [{ entries }] = summaryOf([1, 2, 3], [1, 3]).columns;
  expect(entries.map(({ caveat }) => caveat)).toEqual(['', '2 of 3 runs']);
});

test('a table and a plot say per what a rate is', () => {
  const { columns } = summaryOf([1, 1], [2, 2], 'maintenance rate');
  for (const text of [heading('', columns[0].scale), plotFile(columns[0])]) expect(text).toContain('per peer');
});

test('runs beyond those that sequential stopping needs change no difference', () => {
  const study = (repeat: string) => `vary: { nodes: [8, 9] }\nrepeat: ${repeat}\nmeasure: members`;
  const numbersOf = (set: string, seed: number) => ({
    values: { members: 100 + seed + (set.includes('nodes=8') ? 0 : seed <= 4 ? 20 + seed : 500) },
  });
  const sequential = resultsOf(study('{ until: 50%, at least: 4, at most: 9 }'), numbersOf);
  const describe = () => listChanges(summarize(sequential).all[0]).map(({ text, paired }) => [text, paired]);
  const fresh = describe();
  sequential.addStored(resultsOf(study('9'), numbersOf).runs());
  expect(describe()).toEqual(fresh);
});

test('a plot says if it cuts an interval or its axis', () => {
  const count = plotFile(summaryOf([0, 0, 3], [50, 51, 52]).columns[0]);
  expect(count).toContain('cut off at 0');
  expect(count).not.toMatch(/>−|not begin at 0/);
  expect(plotFile(summaryOf([0.9, 0.9], [0.99, 0.99], 'lookups correct').columns[0])).toContain('not begin at 0');
});
