/** What the worker sends to the page. */
import { describe, expect, it } from 'vitest';
import { at, BUSY, finishExplaining, openScenario } from '../../support/ui/open-scenario.ts';
import { lesson, ring, stateOf } from '../states.ts';

describe('the state of the page', () => {
  const rows = (values: readonly object[]) => values.map((value) => `${JSON.stringify(value)}\n`).join('');

  it('has the last 120 events, and 40 of them in a diagram with 6 lanes', async () => {
    const run = openScenario(BUSY.chord(12));
    run.press(...at('20s'));
    const { log, spaceTime, answers } = stateOf(run);
    expect([log.length, spaceTime.rows.length, spaceTime.lanes.length]).toEqual([120, 40, 6]);
    const losses = stateOf(run, 'kind:loss').spaceTime;
    const kinds = [...new Map(answers.map((answer) => [answer.verdict, answer])).values()];
    await expect(
      rows([spaceTime.lanes, ...spaceTime.rows, losses.lanes, ...losses.rows.slice(-12), ...kinds]),
    ).toMatchFileSnapshot('testdata/state.txt');
  });

  it('shows all events, and the mistake, for a wrong filter', () => {
    const run = ring();
    expect(stateOf(run, 'kind:odd')).toMatchObject({
      log: stateOf(run).log,
      filterError: expect.stringContaining('odd'),
    });
  });

  it('has the speed as a factor with its direction', () => {
    const run = ring();
    const pressed = (...keys: string[]) => {
      run.press(...keys);
      return stateOf(run).factor;
    };
    expect([pressed(), pressed('+', 'r'), pressed('f')]).toEqual([1, -3, null]);
  });

  it('gives each branch the changes that its parent lacks', () => {
    const run = ring();
    run.press('x', 'c', '>', 'left', 'x', 'j');
    expect(
      stateOf(run).branches.map(({ parent, changes }) => [parent, changes.map(({ text }) => text.split(' ')[0])]),
    ).toEqual([
      [null, []],
      [0, ['crash']],
      [1, ['join']],
    ]);
  });

  it('has an explanation with the words of its steps', () => {
    const run = openScenario('supernode-lost-query');
    run.press('!', 'y');
    finishExplaining(run);
    const { diagram } = stateOf(run).explanation ?? {};
    expect(diagram?.rows.map(({ text }) => text)).toEqual(run.dashboard.ui.explanation?.steps.map(({ text }) => text));
    expect(diagram?.rows.filter(({ isOnTheWay }) => isOnTheWay).map(({ kind }) => kind)).toEqual(['loss']);
  });

  it('keeps the question of a lesson while the run shows the answer', () => {
    const run = lesson('03-two-neighbours-crash');
    const pressed = (...keys: string[]) => {
      run.press(...keys);
      const { stop, isOnTheWay, choices, letters, question, part } = stateOf(run).lesson ?? {};
      return [stop, isOnTheWay, choices?.length, letters?.length, question?.isOpen, part];
    };
    expect(pressed()).toEqual([0, false, 3, 3, true, null]);
    expect(pressed('b', 'enter')).toEqual([0, true, 0, 3, false, null]);
    expect(pressed('5', 'a', 'enter')).toEqual([4, false, 0, 2, false, null]);
  });
});
