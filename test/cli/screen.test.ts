import { expect, test } from 'vitest';
import type { Shell } from '../../cli/shell/shell.ts';
import { interactiveTerminal } from '../../cli/shell/terminal.ts';

const terminal = {} as Shell['terminal'];

test.each([
  [{ TERM: 'xterm-256color' }, true],
  [{ CI: 'true' }, false],
  [{ CI: 'false' }, true],
  [{ CI: '' }, true],
  [{ TERM: 'dumb' }, false],
  [{ INK_SCREEN_READER: 'true' }, false],
])('with %j a terminal redraws: %s', (env, redraws) => {
  expect(interactiveTerminal({ terminal, env })).toBe(redraws ? terminal : null);
  expect(interactiveTerminal({ terminal: null, env })).toBeNull();
});
