/** A lesson in the dashboard: where its keys lead. `test/player/lesson/` tests how a lesson moves the run. */
import { describe, expect, it } from 'vitest';
import { createLesson } from '../../player/lesson/lesson.ts';
import { initialProgress, type LessonProgress } from '../../player/lesson/progress.ts';
import { LESSON_BINDINGS } from '../../tui/keys/bindings.ts';
import { interpretKey } from '../../tui/model/press.ts';
import { promptFor } from '../../tui/model/prompt.ts';
import type { Ui } from '../../tui/model/ui.ts';
import { HOMEWORK, solveByHand } from '../support/sim/chord-homework.ts';
import { expectFrameBody, screenText } from '../support/ui/frames.ts';
import { at as goTo, SMALL } from '../support/ui/open-scenario.ts';
import { uiOf } from '../support/ui/panel-props.ts';
import { openLesson, openToy, toyLesson } from '../support/ui/toy.ts';

function attend() {
  const harness = openLesson(toyLesson(), { size: SMALL });
  /** Presses keys, and waits for their frame. @returns the stop that the lesson is at, from 1. */
  const stopAfter = (...keys: readonly string[]) => {
    harness.press(...keys);
    harness.clock.pass(100);
    return (harness.dashboard.ui.lesson?.state.stop ?? -1) + 1;
  };
  return { ...harness, stopAfter };
}

describe('a lesson', () => {
  it('has its panel beside the picture', async () => {
    await expectFrameBody(attend().dashboard, 'lesson');
  });

  it('takes typed answers in a prompt, and has room for them', () => {
    const { press, clock, screen, dashboard } = openLesson(HOMEWORK, { size: SMALL });
    press('enter', ...'1 2', 'enter');
    expect(screen()).toContain('Type one number.');
    press('escape');
    for (const [answer] of Object.values(solveByHand('1'))) {
      expect(screen()).not.toContain('more ↓');
      press(...answer, 'enter');
      clock.pass(100);
      expect(screen()).toContain('✓ Right.');
      expect(dashboard.ui.overlay).toBeNull();
      press('enter');
      clock.pass(100);
    }
  });

  it('shows no event numbers and no microseconds, also with the log and the inspector', () => {
    const { dashboard, press } = openLesson(toyLesson(), { size: { columns: 160, rows: 50 } });
    const screens = Array.from({ length: 7 }, () => {
      press('tab');
      return screenText(dashboard);
    });
    const text = screens.join('\n');
    expect(text).toContain('Log');
    expect(text).toContain('Inspector');
    expect(text).not.toMatch(/#\d|\.\d{6}/);
  });

  it('plays to the next step on enter, jumps there on another one, and opens the panel of that stop', () => {
    const { dashboard, session, stopAfter } = attend();
    stopAfter('a', 'enter');
    expect(dashboard.ui.pace.playing).toBe(true);
    expect(stopAfter('enter')).toBe(2);
    expect(session.player.simulation.nowUs).toBe(4.5e6);
    expect(dashboard.ui).toMatchObject({ main: 'log', focus: 'lesson' });
  });

  it('goes to a step by its number, by the prompt, and back', () => {
    const { stopAfter } = attend();
    expect(stopAfter('3')).toBe(3);
    expect(stopAfter('backspace')).toBe(2);
    expect(stopAfter(...goTo('step 1'))).toBe(1);
  });

  it('says that there is no such stop', () => {
    const { dashboard, press } = attend();
    press('9');
    expect(dashboard.ui.notice?.text).toBe('The lesson has 3 steps.');
    press(...goTo('step 4'));
    expect(dashboard.ui.overlay).toMatchObject({ prompt: { error: 'the lesson has 3 steps' } });
  });

  it('begins each stop at the top of its note', () => {
    const { dashboard, press, stopAfter } = attend();
    press('down', 'down');
    expect(dashboard.ui.scroll.lesson).toBe(2);
    stopAfter('2');
    expect(dashboard.ui.scroll.lesson).toBe(0);
  });

  it('leaves the keys to another panel that has the focus, until escape', () => {
    const { dashboard, press, stopAfter } = attend();
    expect(stopAfter('tab', '3')).toBe(1);
    expect(dashboard.ui.main).toBe('log');
    press('escape');
    expect(dashboard.ui).toMatchObject({ main: 'picture', focus: 'lesson' });
  });
});

describe('the keys of a lesson', () => {
  const lesson = createLesson(toyLesson(), 'a lesson');
  const at = (changes: Partial<LessonProgress> = {}): LessonProgress => ({
    ...initialProgress(lesson),
    from: null,
    ...changes,
  });
  const ui = (changes: Partial<Ui> = {}) => uiOf(SMALL, { lesson: at(), focus: 'lesson', ...changes });

  it('act where its panel has the focus, and nothing is open', () => {
    expect(interpretKey('enter', ui())).toEqual({ type: 'named', name: 'lesson on' });
    expect(interpretKey('b', ui())).toEqual({ type: 'letter', letter: 'b' });
    expect(interpretKey('B', ui())).toEqual({ type: 'letter', letter: 'B' });
    expect(interpretKey('backspace', ui())).toEqual({ type: 'named', name: 'lesson back' });
    expect(interpretKey('4', ui())).toEqual({ type: 'stop', stop: 3 });
    expect(interpretKey('space', ui())).toEqual({ type: 'named', name: 'play or pause' });
    expect(interpretKey('b', ui({ focus: 'log' }))).toEqual({ type: 'named', name: 'bookmark' });
    expect(interpretKey('4', ui({ focus: 'log' }))).toEqual({ type: 'named', name: 'show metrics' });
    expect(interpretKey('b', ui({ lesson: null }))).toEqual({ type: 'named', name: 'bookmark' });
    const prompt: Ui = ui({ overlay: { kind: 'prompt', prompt: promptFor('seek') } });
    expect(interpretKey('4', prompt)).toEqual({ type: 'typed', text: '4' });
  });

  it('are all in the help, in a lesson only', () => {
    const { press, screen } = openLesson(toyLesson(), { size: { columns: 200, rows: 60 } });
    press('?');
    const text = screen();
    for (const { help } of LESSON_BINDINGS.bindings) expect(text).toContain(help.slice(0, 40));
    const other = openToy({ size: { columns: 200, rows: 60 }, colours: 'none' });
    other.press('?');
    expect(other.screen()).not.toContain(LESSON_BINDINGS.title);
  });
});
