/** The command with a terminal that can show the dashboard. What it draws is dropped. */
import { PassThrough } from 'node:stream';
import { runProgram } from '../../cli/program.ts';
import { inShell, type Setting } from '../support/cli/fake-shell.ts';
import { shown } from './sessions.ts';

/** @param isClosed the user closes the window as soon as the dashboard is there. */
export async function onScreen(line: string, setting: Setting, isClosed = false): Promise<string> {
  const nothing = () => {};
  const stdin = Object.assign(new PassThrough(), { isTTY: true, setRawMode: nothing, ref: nothing, unref: nothing });
  const stdout = Object.assign(new PassThrough().resume(), { isTTY: true, columns: 80, rows: 24 });
  stdout.on('newListener', (event) => {
    if (isClosed && event === 'resize') setImmediate(() => stdout.emit('error', new Error('closed')));
  });
  stdout.on('error', nothing);
  const terminal = { stdin, stdout } as never;
  return shown(await inShell((shell) => runProgram(line.split(' '), { ...shell, terminal }), setting));
}
