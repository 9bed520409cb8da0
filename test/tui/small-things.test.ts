/** Keys that must not surprise: `q`, typing over a proposal, and Ctrl-Z. */
import { describe, expect, it } from 'vitest';
import { keysOf, sit } from '../support/ui/dashboard.ts';
import { quietPlan } from './support/plans.ts';

describe('q', () => {
  it.each(['?', 'd'])('closes the page of %s, and quits only after that', (key) => {
    const { press, quits, dashboard, screen } = sit(quietPlan());
    press(key);
    expect(screen()).toContain('q close');
    press('q');
    expect([dashboard.ui.overlay, quits()]).toEqual([null, 0]);
    press('q');
    expect(quits()).toBe(1);
  });

  const onBranch = () => {
    const sitting = sit(quietPlan(), { warns: true, size: { columns: 80, rows: 24 } });
    sitting.press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'c');
    return sitting;
  };

  it('warns before it drops a branch', () => {
    const { press, screen } = onBranch();
    press('q');
    expect(screen()).toContain('This branch is not saved: w saves it, q again drops it.');
  });

  it.each([
    ['q', 0],
    ['q q', 1],
    ['q right q', 0],
    ['ctrl+c', 1],
    ['t q', 1],
    ['w enter q', 1],
    ['w enter n x c q', 0],
  ])('on a branch, %s quits %i times', (keys, times) => {
    const { press, quits } = onBranch();
    press(...keys.split(' '));
    expect(quits()).toBe(times);
  });
});

it.each([
  [keysOf('read'), 'read'],
  [keysOf(' to=2'), 'ask to=2'],
  [['backspace', 'h'], 'ash'],
  [['end', 's'], 'asks'],
])('in the prompt for an operation, %j gives "%s"', (keys, text) => {
  const { press, dashboard } = sit(quietPlan());
  press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'o', ...keys);
  expect(dashboard.ui.overlay).toMatchObject({ prompt: { text } });
});

it.each(['space', '?', 'x', 'g'])('ctrl+z after %s pauses and suspends, and what is open stays', (key) => {
  let suspended = 0;
  const { press, dashboard } = sit(quietPlan(), { suspend: () => suspended++ });
  press(key);
  const { overlay } = dashboard.ui;
  press('ctrl+z');
  expect([suspended, dashboard.ui.pace.playing, dashboard.ui.overlay]).toEqual([1, false, overlay]);
});
