import { PassThrough, Readable } from 'node:stream';
import { describe, expect, test } from 'vitest';
import type { Shell } from '../../../cli/shell/shell.ts';
import { ask, interactiveTerminal, isColoured, paletteFor } from '../../../cli/shell/terminal.ts';
import { withColourNames } from '../../support/cli/colours.ts';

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

test('a question has an empty answer at the end of the input, and lets go of it after a line', async () => {
  const stdout = new PassThrough();
  expect(await ask('?', { stdin: Readable.from([]), stdout } as never)).toBe('');
  const stdin = new PassThrough();
  stdin.write(' yes \n');
  expect(await ask('?', { stdin, stdout } as never)).toBe('yes');
  expect(stdin.isPaused()).toBe(true);
});

const sink = (isTerminal: boolean, columns = 80) => ({ write: () => {}, isTerminal, columns });

describe('colours', () => {
  test.each([
    [true, true, {}, true],
    [false, true, {}, false],
    [true, false, {}, false],
    [true, true, { TERM: 'dumb' }, false],
    [true, true, { NO_COLOR: '' }, true],
    [true, true, { NO_COLOR: '1' }, false],
    [true, true, { npm_config_color: '' }, false],
    [true, true, { npm_config_color: 'false' }, false],
    [true, true, { npm_config_color: 'always' }, true],
    [false, true, { FORCE_COLOR: '1' }, true],
    [false, true, { FORCE_COLOR: '' }, true],
    [true, true, { FORCE_COLOR: '0' }, false],
    [false, true, { FORCE_COLOR: 'false' }, false],
    [false, false, { FORCE_COLOR: '1' }, false],
  ])('on a terminal: %s, wanted: %s, with %o: %s', (isTerminal, wanted, env, expected) => {
    expect(isColoured(sink(isTerminal), wanted, env)).toBe(expected);
  });

  test('end where their text ends', () => {
    const { heading, good, bad, warning, dim } = paletteFor(sink(true), true, {});
    const text = heading('a') + good('b') + bad('c') + warning('d') + dim('e');
    expect(withColourNames(text)).toBe('<heading>a</><good>b</><bad>c</><warning>d</><dim>e</>');
    expect(text).toBe(
      '\u001b[1ma\u001b[22m\u001b[32mb\u001b[39m\u001b[31mc\u001b[39m\u001b[33md\u001b[39m\u001b[2me\u001b[22m',
    );
  });
});
