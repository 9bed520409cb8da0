/** A lecture in the dashboard at 80 × 24. */
import { expect, test } from 'vitest';
import { keysOf } from '../../support/ui/dashboard.ts';
import { playing } from '../../support/ui/memory-disk.ts';
import { openLesson, toyLesson } from '../../support/ui/toy.ts';
import { openTour } from '../lecture.ts';

/** @returns the screen at the teacher's bookmark, and the replay at the same bookmark. */
function teachAndReplay(bookmark: string, ...keys: readonly string[]) {
  const live = openTour('demo/chord');
  live.play('space');
  for (const each of [['x', 'c', ...keysOf('52'), 'enter'], [')'], [')'], [')'], keys]) live.play(...each);
  const screen = live.screen().split('\n');
  live.press('b', ...keysOf(bookmark), 'enter');
  const recording = live.session.recordings.lectureSoFar();
  const replay = openTour('demo/chord', recording.overrides, { recordings: playing(recording) });
  replay.play('space');
  replay.clock.pass(100);
  return [screen, replay.screen().split('\n')];
}

test.each([[[]], [['n']], [['3']]])('a bookmark has the live screen after the keys %j, with its note below', (keys) => {
  const [live, replayed] = teachAndReplay('Vote | Hands up | Who notices next?', ...keys);
  // A title has the marker of the focus, and the header has the name of the timeline.
  const toPanels = (rows: readonly string[]) => rows.slice(2, 22).map((row) => row.replace(/^▸| ─.*/g, ' '));
  expect(toPanels(replayed)).toEqual(toPanels(live));
  expect(replayed.slice(22).join('\n')).toMatch(/Vote +Hands up\n.*Who notices next\?/);
});

test('a long note hides neither the current step nor the question', () => {
  const [live, replayed] = teachAndReplay(`Long | ${'word '.repeat(50)}| Who notices next?`);
  expect(replayed).toContain(live.find((row) => /^ ▸\d/.test(row)));
  expect(replayed.at(-1)).toContain('Who notices next?');
});

test('q warns once if the recording lacks a branch', () => {
  // In a lesson, only the branch on the screen is recorded.
  const { press, session, dashboard } = openLesson(toyLesson(), { warns: true });
  session.act({ kind: 'record', path: 'a', mayReplace: true });
  session.act({ kind: 'whatIf', action: { kind: 'join', arguments: {}, count: 1 } });
  session.act({ kind: 'switchTo', timeline: 0 });
  press('q');
  expect([dashboard.ui.isQuitting, dashboard.ui.notice?.text]).toEqual([
    false,
    expect.stringContaining('Not recorded: branch 1'),
  ]);
  press('q');
  expect(dashboard.ui.isQuitting).toBe(true);
});

test('t stays at the question while the teacher is in the lecture', () => {
  const live = openTour('demo/chord');
  live.play('x', 'c', ...keysOf('52'), 'enter', 'b', ...keysOf('Vote | | Who notices?'), 'enter');
  const recording = live.session.recordings.lectureSoFar();
  const { play, screen } = openTour('demo/chord', recording.overrides, { recordings: playing(recording) });
  play('space');
  play('t');
  expect(screen()).toContain('Who notices?');
});

test("a presenter's remote leaves a question and returns to it", () => {
  const live = openTour('demo/chord');
  live.play('b', ...keysOf('Vote | | Who notices?'), 'enter', 'x', 'c', ...keysOf('52'), 'enter');
  const recording = live.session.recordings.lectureSoFar();
  const { play, screen } = openTour('demo/chord', recording.overrides, { recordings: playing(recording) });
  play('pagedown');
  expect(screen()).not.toContain('Who notices?');
  play('pageup');
  expect(screen()).toContain('Who notices?');
});

test.each([
  ['6 D y enter', [1, 0]],
  ['D y enter', [2, 0]],
  ['6 D enter escape D n enter', [2, 1]],
])('after the keys %s, the numbers of timelines and bookmarks are %j', (keys, counts) => {
  const { press, view } = openTour('demo/chord');
  press('x', 'c', ...keysOf('52'), 'enter', 'b', 'enter', ...keys.split(' '));
  expect([view().timelines.length, view().bookmarks.length]).toEqual(counts);
});
