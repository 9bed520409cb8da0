/** Each panel and each dialog with its colours, in one session. */
import { it } from 'vitest';
import { keysOf } from '../../support/ui/dashboard.ts';
import { expectStyledFrame } from '../../support/ui/frames.ts';
import { at, finishExplaining, openScenario } from '../../support/ui/open-scenario.ts';

const typed = (text: string) => [...keysOf(text), 'enter'];

const STEPS: readonly (readonly [name: string, keys: readonly string[]])[] = [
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
];

const SIZES = ['40x12', '39x12', '60x20', '79x30', '100x24', '160x50'];

it('shows each step, and the last one in several sizes', async () => {
  const run = openScenario('chord-come-and-go');
  for (const [name, keys] of STEPS) {
    for (const key of keys) {
      run.press(key);
      finishExplaining(run);
    }
    await expectStyledFrame(run.dashboard, `colours/${name}`);
  }
  for (const size of SIZES) {
    const [columns, rows] = size.split('x').map(Number);
    run.dashboard.resize({ columns, rows });
    await expectStyledFrame(run.dashboard, `colours/size-${size}`);
  }
});
