/** Keys in the states in which they have little or nothing to act on. */
import { expect, it } from 'vitest';
import { promptFor, submitPrompt } from '../../tui/model/prompt.ts';
import { at, opened } from '../pictures/support.ts';
import { keysOf, sit } from '../support/ui/dashboard.ts';
import { quietPlan } from './support/plans.ts';

it.each([
  ['w', 'warn', 'The trunk is the scenario itself. Change something first (x).'],
  ['end space', 'info', 'The run is over. Go back (←), to the start (home) or quit (q).'],
  ['home m', 'info', 'No message is in flight.'],
  ['v', 'info', 'Select a node first: n for the next one, s by name.'],
  ['enter', 'info', 'Select a node first: n for the next one, s by name.'],
])('%s says why nothing happens', (keys, tone, text) => {
  const { press, dashboard } = opened('system: chord\nnodes: 3\nduration: 2s\n');
  press(...keys.split(' '));
  expect(dashboard.ui.notice).toEqual({ text, tone });
});

it.each(['? ?', 'd d', 'x 9', '? enter'])('%s leaves nothing open', (keys) => {
  const { press, dashboard } = sit(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.overlay).toBeNull();
});

it.each([
  ['?', { kind: 'help', scroll: 0 }],
  ['d', { kind: 'definitions', scroll: 0 }],
  ['? up down', { kind: 'help', scroll: 1 }],
  ['d pagedown up', { kind: 'definitions', scroll: 9 }],
  ['? pagedown pageup C L ctrl+l', { kind: 'help', scroll: 0 }],
])('%s scrolls a page', (keys, overlay) => {
  const { press, dashboard } = sit(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.overlay).toEqual(overlay);
});

it.each([
  ['3 down up', 'log', 1],
  ['4 up down', 'metrics', 1],
  ['end 7 up down', 'answers', 1],
  ['7 down enter', 'answers', 0],
  ['end 7 down enter escape', 'answers', 0],
])('%s stops at the first line', (keys, panel, scroll) => {
  const { press, dashboard } = sit(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.scroll[panel]).toBe(scroll);
});

it('the cursor of the answers stops at the last one', () => {
  const { press, dashboard, session } = sit(quietPlan());
  press(...at('2s'), '7', 'pagedown', 'pagedown');
  expect(dashboard.ui.scroll.answers).toBe(session.getSnapshot().view.answers.length - 1);
});

it.each([
  ['light', ['dark', 'none', 'light']],
  ['16', ['none', '16', 'none']],
  ['none', ['none', 'none', 'none']],
] as const)('a terminal with the colours %s has these in turn', (colours, others) => {
  const { press, dashboard } = sit(quietPlan(), { colours });
  const next = () => {
    press('C');
    return dashboard.theme.colours;
  };
  expect([next(), next(), next()]).toEqual(others);
});

it.each([
  ['end r', -1],
  ['end r r', 1],
  ['end r space r', -1],
])('after %s the run plays in the direction %i', (keys, direction) => {
  const { press, dashboard } = sit(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.pace).toMatchObject({ playing: true, direction });
});

it('a selected message is explained, and belongs to its branch', () => {
  const run = opened('chord-come-and-go');
  run.press(...at('103.645s'), 'm');
  const { message } = run.dashboard.ui;
  run.press('t');
  expect(run.dashboard.ui.message).toBe(message);
  run.press('y');
  expect(run.dashboard.ui.explanation?.question).toMatch(/sen[dt]/);
  run.press('escape', 'n', 'x', 'c', 't');
  expect(run.dashboard.ui.message).toBeNull();
});

it('enter opens a part of the state, and closes it again', () => {
  const { press, dashboard } = opened('chord-ring');
  press('n', 'enter');
  for (let rows = 0; rows < 20 && dashboard.ui.toggled.length < 2; rows++) press('down', 'enter');
  const [first] = dashboard.ui.toggled;
  press('enter');
  expect(dashboard.ui.toggled).toEqual([first]);
});

it.each(['[1', '"1', '*a', '{'])('the value %s is refused, and the session goes on', (value) => {
  const { press, dashboard } = opened('chord-ring');
  press('n', 'x', 'o', ...keysOf(`lookup key=${value}`), 'enter');
  const error = `key: found ${value}, expected a number, a word, "a text" or [a, list]`;
  expect(dashboard.ui.overlay).toMatchObject({ prompt: { error } });
});

it('an argument can have one letter as its name, and a list as its value', () => {
  const run = opened('chord-ring');
  run.press('n');
  expect(submitPrompt(promptFor('operate', 'ask a=[x, 2] b=3'), run.dashboard.ui, run.moment())).toMatchObject({
    commands: [{ operation: 'ask', arguments: { a: ['x', 2], b: 3 } }],
  });
});

it('tells its listeners of each key, until they leave', () => {
  const { press, dashboard, clock } = sit(quietPlan());
  const seen: string[] = [];
  const leave = dashboard.subscribe(() => seen.push(dashboard.ui.main));
  press('3');
  clock.pass(100);
  leave();
  press('4');
  clock.pass(100);
  expect([...new Set(seen)]).toEqual(['log']);
});
