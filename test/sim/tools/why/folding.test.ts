import { expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import { foldLines } from '../../../../sim/tools/why/folding.ts';

const line = (second: number, text: string, details: string[] = [], more = {}) => ({
  ...{ us: second * 1e6, event: second, text, times: 1, details, faulty: false, hasFault: false },
  ...more,
});

/** Twenty rounds of a ping and a commit. The commit at 21s may be special. */
function foldRounds(details: string[], more = {}) {
  const commit = (second: number) =>
    second === 21 ? line(second, 'commit', details, more) : line(second, 'commit', ['rows gains a']);
  return foldLines(indices(20).flatMap((round) => [line(2 * round, 'ping'), commit(2 * round + 1)]));
}

test('of equal steps in a long trace, only the first and the last remain', () => {
  expect(foldRounds(['rows gains a']).map(({ event }) => event)).toEqual([0, 1, 38, 39]);
});

test.each([
  ['has other details', ['rows gains b'], {}],
  ['has a fault that fires', ['rows gains a'], { hasFault: true }],
  ['is faulty', ['rows gains a'], { faulty: true }],
])('a step that %s keeps its line among others with its text', (_, details, more) => {
  expect(foldRounds(details, more).map(({ event }) => event)).toContain(21);
  const inARow = [line(1, 'commit', ['rows gains a']), line(2, 'commit', details, more)];
  expect(foldLines(inARow)).toHaveLength(2);
});

test.each([
  [
    [1, 3, 5],
    ['beats 1', 'and so on in equal steps, to beats 5'],
  ],
  [
    [1, 3, 4],
    ['at 0us, beats 1', 'at 1s, beats 3', 'at 2s, beats 4'],
  ],
])('steps in a row that differ only in the numbers %j share a line, which loses none of them', (counts, details) => {
  const lines = counts.map((count, second) => line(second, 'beat', [`beats ${count}`, 'up true']));
  expect(foldLines(lines)).toMatchObject([{ times: 3, details: [...details, 'up true'] }]);
});

const beat = (second: number, from: string, count: number, more = {}) =>
  line(second, `${from} → master: beat ${second}`, [`master: beats ${count}`], { isTimed: true, ...more });

test('of the heartbeats of each process, only the first and the last remain', () => {
  const lines = foldLines(indices(10).map((second) => beat(second, `s-${second % 2}`, second)));
  expect(lines.map(({ event }) => event)).toEqual([0, 1, 8, 9]);
  expect(lines[0].details).toEqual(['master: beats 0', '(3 later repetitions not shown)']);
});

test.each([
  ['a number falls', [1, 2, 0, 1, 2], {}],
  ['no timer has led to them', [1, 2, 3, 4, 5], { isTimed: false }],
  ['they are faulty', [1, 2, 3, 4, 5], { faulty: true }],
])('similar steps keep their lines if %s', (_, counts, more) => {
  expect(foldLines(counts.map((count, second) => beat(second, 's', count, more)))).toHaveLength(5);
});
