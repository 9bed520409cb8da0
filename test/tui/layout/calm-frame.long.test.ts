/** Only `i` changes the layout: all else opens inside the calm frame, with room to be read. */
import { describe, expect, test } from 'vitest';
import { arrangePanels } from '../../../tui/layout/layout.ts';
import { eachNth } from '../../support/long.ts';
import { at, finishExplaining, MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';
import { listPanels } from '../split-panels.ts';

const SYSTEMS = ['chord', 'gossip', 'news', 'supernode', 'superpeer'];
const cases = SYSTEMS.flatMap((system) => [SMALL, MIDDLE].map((size) => ({ system, size })));

describe('what the user opens', () => {
  const KEYS = ['n', 'up', 'tab tab', 'n tab tab', '/', 'x', '3', '7', 'e', 'n enter'];

  test.each(eachNth(3, cases))('keeps the frame of $system at $size.columns columns', ({ system, size }) => {
    const run = openScenario(`start/${system}`, { size });
    run.press(...at('22s'));
    const readFrame = () => {
      const rows = run.screen().split('\n');
      return [rows[0], rows[1], rows.findLastIndex((row) => row.includes('q quit'))];
    };
    const frame = readFrame();
    for (const keys of KEYS) {
      run.press(...keys.split(' '));
      expect(readFrame(), keys).toEqual(frame);
      const { showsFocus, focus } = run.dashboard.ui;
      if (showsFocus) expect(listPanels(run).find(({ name }) => name === focus).size.rows, keys).toBeGreaterThan(5);
      run.press('escape', 'escape', 'escape');
    }
  });

  test('is shown once, whichever panel has the focus', () => {
    const { press, dashboard, view } = openScenario('start/news');
    press('n');
    for (let turn = 0; turn < 6; turn++) {
      press('tab');
      const { columns, bottom = [] } = arrangePanels(MIDDLE, dashboard.ui, view());
      const names = [...columns, ...bottom].flatMap(({ panels }) => panels.map(({ name }) => name));
      expect(names).toEqual([...new Set(names)]);
    }
  });

  test('keeps the calm layout in a key script', () => {
    const { press, screen } = openScenario('start/chord', { size: SMALL, isScripted: true });
    press('n');
    expect(screen()).not.toContain('9 Events');
  });

  test.each([
    ['an explanation below boxes', 'supernode', ['!', 'y'], 'why'],
    [
      'an explanation beside a ring',
      'chord',
      [...at('20.1s'), 'o', 'enter', ...'lookup', 'space', ...'11000', 'enter', '!', 'y'],
      'why',
    ],
    ['a card', 'supernode', ['n'], 'node'],
  ])('Page Down shows each line of %s', (_, system, keys, panel) => {
    const run = openScenario(`start/${system}`, { size: SMALL });
    run.press(...at('15s'), ...keys);
    finishExplaining(run);
    const readPage = () => listPanels(run).find(({ name }) => name === panel);
    const countBelow = () => Number(/(\d+) more/.exec(readPage().heading)?.[1] ?? 0);
    expect(countBelow()).toBeGreaterThan(0);
    while (countBelow() > 0) {
      const before = countBelow();
      run.press('pagedown');
      expect(countBelow()).toBeLessThan(before);
      expect(before - countBelow()).toBeLessThanOrEqual(readPage().lines.length);
    }
  });
});
