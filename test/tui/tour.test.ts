/** What each key changes on the screen, and each panel with each system. The files show only rows that changed. */
import { expect, test } from 'vitest';
import { BINDINGS } from '../../tui/keys/bindings.ts';
import { isLong } from '../support/long.ts';
import { keysOf } from '../support/ui/dashboard.ts';
import { styledRows } from '../support/ui/frames.ts';
import { at, BUSY, finishExplaining, openScenario, SMALL } from '../support/ui/open-scenario.ts';

type Run = ReturnType<typeof openScenario>;

/** @param steps keys, or sizes such as `60x20`. */
function transcript(run: Run, steps: readonly string[]): string {
  let before: readonly string[] = [];
  const parts = steps.map((step) => {
    const [, columns, rows] = /^(\d+)x(\d+)$/.exec(step) ?? [];
    if (columns !== undefined) run.dashboard.resize({ columns: Number(columns), rows: Number(rows) });
    else run.press(...step.split(' '));
    finishExplaining(run);
    const now = styledRows(run.dashboard);
    const changed = now.flatMap((row, index) => (row === before[index] ? [] : [`${index + 1}|${row}`]));
    before = now;
    return [`--- ${step}`, ...changed].join('\n');
  });
  return `${parts.join('\n')}\n`;
}

const typed = (text: string) => [...keysOf(text), 'enter'].join(' ');

const EACH_KEY = [
  ...[
    'right',
    'left',
    '>',
    '<',
    ']',
    '[',
    '}',
    '{',
    '!',
    '(',
    ')',
    'l',
    '+',
    '-',
    '- - - - - - - -',
    'f',
    'space',
    'r',
    'space',
  ],
  ...[
    'n',
    'N',
    'down',
    'up',
    's',
    typed('178'),
    'enter',
    'pagedown',
    'pageup',
    'escape',
    'escape',
    'tab',
    'shift+tab',
    '1',
  ],
  ...[
    'y',
    'down',
    'Y',
    'escape',
    'w',
    't',
    'm',
    'M',
    'n v n v',
    'x',
    'g',
    'x',
    'k',
    typed('5'),
    'x',
    'o',
    'enter',
    'b',
    typed('Here'),
    'enter',
    'q',
    'escape',
  ],
  ...[
    '6',
    'up',
    'enter',
    'c',
    'down enter',
    'c',
    'escape',
    'w',
    'enter',
    'w',
    'enter',
    'escape',
    'R',
    'escape',
    't',
    '1',
  ],
  ...[
    'C',
    'C',
    'C',
    'L',
    'L',
    'ctrl+l',
    'd',
    'escape',
    '?',
    'escape',
    '3',
    '/',
    typed('no such words'),
    '/',
    'ctrl+u enter',
  ],
  ...['2', '4', '5', '7', '8', 'g', typed('#20'), 'home', '3', '7', '2', '5', 'y', 'escape', 'end'],
];

test.runIf(isLong)('each key', async () => {
  const pressed = new Set(EACH_KEY.flatMap((step) => step.split(' ')));
  const unused = BINDINGS.flatMap(({ bindings }) => bindings).filter(
    ({ keys }) => !keys.some((key) => pressed.has(key)),
  );
  // It stops the process, so a real terminal tests it.
  expect(unused.map(({ action }) => action)).toEqual(['suspend']);
  await expect(transcript(openScenario('chord-come-and-go', SMALL), EACH_KEY)).toMatchFileSnapshot(
    'testdata/tour/keys.txt',
  );
});

test.each(Object.keys(BUSY))('each panel with %s, in the middle of a request', async (system) => {
  const run = openScenario(BUSY[system](8), { columns: 100, rows: 30 });
  run.press(...at('6s'));
  run.stepUntil(() => run.view().flights.length > 0);
  run.select(run.view().peers[run.view().flights[0].from].name);
  const steps = [
    '5',
    'pagedown pagedown pagedown',
    '2',
    '3',
    '4',
    '7',
    '42x14',
    '3',
    '4',
    '2',
    '1',
    '62x18',
    '3',
    '2',
    '5',
  ];
  await expect(transcript(run, steps)).toMatchFileSnapshot(`testdata/tour/${system}.txt`);
});

test('the other colours come in turn', () => {
  const { dashboard, press } = openScenario('chord-ring');
  const next = () => {
    press('C');
    return dashboard.getSnapshot().ui.colours;
  };
  expect([next(), next(), next()]).toEqual(['light', 'none', 'dark']);
});
