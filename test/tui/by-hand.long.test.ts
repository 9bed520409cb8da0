/** Acting by hand in the tour of supernodes: prompts, completion, clicks, and the end of a branch. */
import { expect, test } from 'vitest';
import { parseMouseReports } from '../../tui/keys/mouse.ts';
import { keysOf } from '../support/ui/dashboard.ts';
import { at, finishExplaining } from '../support/ui/open-scenario.ts';
import { openTour } from './lecture.ts';

const CRASH = ['x', 'c', '3', 'enter'];

test('a crash that is injected at 9.5 s happens then, and the run goes on to 40 s', () => {
  const { press, view } = openTour('supernode');
  press(...at('9.5s'), ...CRASH);
  expect(view()).toMatchObject({ nowUs: 9.5e6, about: { durationUs: 40e6 } });
});

test('after the tour, seven keys search for another file at another node, in about a second for each hop', () => {
  const { play, headline } = openTour('supernode');
  play('end');
  const seconds = play('o', '3', 'enter', 'tab', 'tab', 'shift+tab', 'enter');
  expect(headline()).toContain('node-3 found notes.txt at node-2');
  expect(seconds / 4).toBeCloseTo(1, 0);
});

test.each([
  ['ad', 1, 'addResource '],
  ['f', 2, 'findMany'],
  ['find s', 2, 'find song.mp3'],
  ['find resource=n', 1, 'find resource=notes.txt'],
  ['find mp3', 1, 'find song.mp3'],
  ['sea', 1, 'sea'],
])('"%s" and %i × Tab give "%s"', (typed, tabs, text) => {
  const { press, dashboard } = openTour('supernode');
  press('o', 'enter', ...keysOf(typed), ...Array(tabs).fill('tab'));
  expect(dashboard.ui.overlay.prompt.text).toBe(text);
});

test('a branch plays on beyond its end, and the trunk keeps its own', () => {
  const { press, view } = openTour('supernode');
  press('end', ...CRASH, 'end');
  const endUs = view().nowUs;
  press('space', 'end');
  expect(view().nowUs).toBeGreaterThan(endUs);
  press('t', 'space', 'end');
  expect(view()).toMatchObject({ nowUs: 15e6, finished: true });
});

test('an action that changes nothing leaves the run at its end', () => {
  const { press, session } = openTour('supernode');
  press('end', 'o', 'enter', ...keysOf('evaluate'), 'enter');
  expect(session.getSnapshot().notice.text).toContain('node-1 cannot do that');
  const { nowUs, finished } = session.player.simulation;
  expect([nowUs, finished]).toEqual([15e6, true]);
});

test('a tour waits while a prompt is open, and then plays on', () => {
  const { press, view, clock } = openTour('supernode');
  press('space', 'o');
  clock.pass(1000);
  expect(view().nowUs).toBe(0);
  press('escape');
  clock.pass(200);
  expect(view().nowUs).toBeGreaterThan(0);
});

test('y says what a request waits for, and its trace begins at the time of the request', () => {
  const tour = openTour('supernode');
  tour.press(...at('9.5s'), 'x', 'z', ...keysOf('supernode-1'), 'enter', 'o', 'enter', 'enter', ...at('+1s'), 'y');
  finishExplaining(tour);
  const { sentences, steps } = tour.dashboard.ui.explanation;
  expect(sentences[0].text).toMatch(/node-1 waits .* from supernode-1, which is paused.* 2s/);
  expect(steps[0]).toMatchObject({ time: '9.5s', text: expect.stringContaining('film.avi') });
});

test("the user's request keeps the headline from the scenario's, until Escape", () => {
  const { press, view } = openTour('supernode');
  press(...at('1s'), 'o', 'enter', 'enter', ...at('9s'));
  expect(view().followed.startUs).toBe(1e6);
  press('escape', ...at('9s'));
  expect(view().followed.startUs).toBe(8e6);
});

test('a click selects a node, answers a prompt, goes to a moment, or opens a tab', () => {
  const { press, view, screen, dashboard } = openTour('supernode');
  const click = (text: string, fromRow = 0) => {
    const rows = screen().split('\n');
    const row = rows.findIndex((each, index) => index >= fromRow && each.includes(text));
    press(...parseMouseReports(`\u001b[<0;${rows[row].indexOf(text) + 1};${row + 1}M`));
  };
  press(...at('1s'), 'x', 'c');
  click('supernode-2', 3);
  expect(view().timeline.injections[0].label).toBe('crash supernode-2');
  click('supernode-1', 3);
  expect(view().inspected.peer.name).toBe('supernode-1');
  press('end');
  click('▾');
  expect(view().nowUs).toBe(1e6);
  press('3');
  click('4 Metrics');
  expect(dashboard.ui.main).toBe('metrics');
});
