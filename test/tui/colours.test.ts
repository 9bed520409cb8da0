/** Each panel and each dialog with its colours, in one sitting. */
import { expect, it } from 'vitest';
import { style, TONES } from '../../tui/screen/style.ts';
import { themeOf } from '../../tui/screen/theme.ts';
import { at, finishExplaining, opened } from '../pictures/support.ts';
import { expectStyledFrame } from './support/golden.ts';
import { keysOf } from './support/sitting.ts';

const run = opened('chord-come-and-go');
const typed = (text: string) => [...keysOf(text), 'enter'];

it.each([
  ['start', []],
  ['about', ['8', 'down']],
  ['wrong-answer', ['1', '!']],
  ['answers', ['7', 'down']],
  ['why', ['up', 'y']],
  ['without', ['Y']],
  ['space-time', ['escape', 't', ...at('103.645s'), 's', ...typed('178'), 'v', 'n', 'm', '2']],
  ['log', ['3', '/', ...typed('node:178'), 'up', 'pageup']],
  ['metrics', ['4', 'down']],
  ['definitions', ['d', 'pagedown']],
  ['inspector', ['escape', '5', 'down', 'down', 'enter', 'down']],
  ['what-if', ['x']],
  ['branches', ['c', 'b', ...typed('Here'), ...typed('A note'), 'escape', '>', '6', 'down']],
  ['difference', ['c']],
  ['prompt', ['escape', 'g', ...keysOf('soon'), 'left', 'enter']],
  ['help', ['escape', '?']],
  ['help-end', Array(12).fill('pagedown')],
  ['backwards', ['escape', '1', '+', '+', 'r']],
  ['large', ['space', 'L']],
  ['end', ['L', 't', 'end']],
])('%s', async (name, keys) => {
  for (const key of keys) {
    run.press(key);
    finishExplaining(run);
  }
  await expectStyledFrame(run.dashboard, `colours/${name}`);
});

it.each([
  [40, 12],
  [39, 12],
  [60, 20],
  [79, 30],
  [100, 24],
  [160, 50],
])('at %i × %i', async (columns, rows) => {
  run.dashboard.resize({ columns, rows });
  await expectStyledFrame(run.dashboard, `colours/size-${columns}x${rows}`);
});

it.each(['16', 'dark', 'light'] as const)('has a colour of its own for each meaning: %s', (colours) => {
  const codes = TONES.map((tone) => themeOf(colours).change(null, style(tone)));
  // Sixteen colours have no second grey.
  expect(new Set(codes).size).toBe(colours === '16' ? TONES.length - 1 : TONES.length);
});
