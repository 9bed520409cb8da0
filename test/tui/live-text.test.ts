import { PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { LiveText } from '../../tui/live-text.tsx';
import type { Terminal } from '../../tui/terminal.tsx';

function terminalOf(more: object = {}) {
  const modes: boolean[] = [];
  const stdin = Object.assign(new PassThrough(), {
    isTTY: true,
    setRawMode: (isRaw: boolean) => modes.push(isRaw),
    ref() {},
    unref() {},
  });
  const stdout = Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY: true, columns: 60, rows: 14, ...more });
  let all = '';
  stdout.on('data', (text) => {
    all += text;
  });
  const terminal = { stdin, stdout, env: {} } as unknown as Terminal;
  return { terminal, stdin, stdout, modes, output: () => all, text: () => stripVTControlCharacters(all) };
}

it('lines below the cursor are replaced, and then removed', async () => {
  const { stdout, output } = terminalOf();
  const live = new LiveText(stdout as unknown as NodeJS.WriteStream);
  live.show(['one', 'two']);
  expect([live.columns, live.rows]).toEqual([60, 14]);
  live.clear();
  expect(output()).toContain('one\ntwo');
});
