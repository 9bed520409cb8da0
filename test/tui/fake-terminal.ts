import { PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import type { Terminal } from '../../tui/terminal.tsx';

/** Streams that say that they are a terminal. @param more properties of the output stream. */
export function fakeTerminal(more: object = {}) {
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
