import fs, { closeSync, openSync, readdirSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { LineFile } from '../../../cli/files/line-file.ts';
import { resolveTarget } from '../../../cli/files/target.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace, writeFiles } from '../../support/cli/outside.ts';
import { needs } from '../../support/needs.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const draftOf = (name: string, number = 0) => at(`${name}.${process.pid}-${number}.part`);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

describe('a file of lines on a disk that fails', () => {
  /** Larger than any buffer, so it is written at once. */
  const LARGE = 'x'.repeat(4_000_000);
  const lastLine = (line: string) => ({ seconds: line.length });
  const fileAt = (path: string, ...lines: readonly string[]) => {
    const file = new LineFile('--trace', resolveTarget(path, {}));
    for (const line of lines) file.writeLine(line);
    return file;
  };
  /** The disk takes three bytes at a time, until it has this many. */
  const fillAfter = (bytes: number) => {
    let room = bytes;
    replace(fs, 'writeSync', (real) => (descriptor: number, data: Uint8Array, from: number) => {
      if (room === 0) failing('ENOSPC')();
      const written = real(descriptor, data, from, Math.min(room, data.length - from, room > 20 ? Infinity : 3));
      room -= written;
      return written;
    });
  };
  const why = 'no space left on the device';

  test.each([
    [5, 'head\n', { seconds: 4 }],
    [8, 'head\n', { seconds: 4 }],
    [9, 'head\none\n', { seconds: 3 }],
    [11, 'head\none\n', { seconds: 3 }],
  ])('with room for %i bytes ends with its last whole line', (room, text, reached) => {
    const file = fileAt(at('new'), 'head', 'one', 'another');
    fillAfter(room);
    expect(file.close(lastLine)).toEqual({ file: draftOf('new'), why, reached, toReplace: null });
    expect(contents()).toEqual({ old: 'old', [basename(draftOf('new'))]: text });
  });

  test.each([0, 2])('with room for %i bytes leaves no file', (room) => {
    const file = fileAt(at('new'), 'head', 'one');
    fillAfter(room);
    expect(file.close(lastLine)).toEqual({ file: at('new'), why, reached: null, toReplace: null });
    expect(contents()).toEqual({ old: 'old' });
  });

  test('keeps the pieces before the error, takes no line after it, and leaves the old file', () => {
    const file = fileAt(at('old'), 'head', LARGE);
    fillAfter(2);
    file.writeLine(LARGE);
    replace(fs, 'writeSync', () => failing('EIO'));
    file.writeLine('more');
    const incomplete = file.close(lastLine);
    expect(readFileSync(at('old'), 'utf8')).toBe('old');
    expect(statSync(draftOf('old')).size).toEqual(LARGE.length + 6);
    const reached = { seconds: LARGE.length };
    expect(incomplete).toEqual({ file: draftOf('old'), why, reached, toReplace: at('old') });
  });

  test('is never cut if the shell has opened it', () => {
    needs('a POSIX system');
    const descriptor = fs.openSync(at('old'), 'a');
    const file = fileAt(`/dev/fd/${descriptor}`, 'head');
    fillAfter(2);
    file.close(lastLine);
    fs.closeSync(descriptor);
    expect(contents()).toEqual({ old: 'oldhe' });
  });

  test('waits for the slow reader of a pipe, and is closed at its end', () => {
    const file = fileAt(at('new'), 'head', 'one');
    const wait = vi.spyOn(Atomics, 'wait');
    let descriptor = -1;
    replace(fs, 'writeSync', (real) => (to: number, data: Uint8Array, from: number) => {
      descriptor = to;
      return wait.mock.calls.length === 0 ? failing('EAGAIN')() : real(to, data, from);
    });
    expect(file.close(lastLine)).toBeNull();
    expect(() => fs.fstatSync(descriptor)).toThrow('EBADF');
    expect(contents().new).toBe('head\none\n');
  });

  test('that cannot be put in place says where it is', () => {
    const file = fileAt(at('old'), 'head', 'one');
    replace(fs, 'renameSync', () => failing('EACCES'));
    expect(file.close(lastLine)).toEqual({
      file: at('old-2'),
      why: 'permission denied',
      reached: 'end',
      toReplace: at('old'),
    });
    expect(contents()).toEqual({ old: 'old', 'old-2': 'head\none\n' });
  });
});

describe('a file of lines', () => {
  const folder = temporaryFolder();
  const at = (name: string) => join(folder, name);
  const textOf = (name: string) => readFileSync(at(name), 'utf8');
  const filesLike = (name: string) => readdirSync(folder).filter((file) => file.startsWith(name));
  const never = () => null;

  function written(path: string, lines: readonly string[]) {
    const file = new LineFile('--trace', resolveTarget(path, {}));
    for (const line of lines) file.writeLine(line);
    return file.close(never);
  }

  test('is new, or replaces an old one when it is complete', () => {
    expect(written(at('new'), ['head', 'one'])).toBeNull();
    const second = new LineFile('--trace', resolveTarget(at('new'), {}));
    second.writeLine('head');
    second.writeLine('two');
    expect(textOf('new')).toBe('head\none\n');
    expect(filesLike('new').length).toBe(2);
    second.close(never);
    expect(textOf('new')).toBe('head\ntwo\n');
    expect(filesLike('new').length).toBe(1);
  });

  test('with only its head is none: an old one stays', () => {
    written(at('empty'), ['head']);
    expect(filesLike('empty')).toEqual([]);
    writeFileSync(at('kept'), 'old');
    written(at('kept'), ['head']);
    expect(textOf('kept')).toBe('old');
    expect(filesLike('kept')).toEqual(['kept']);
  });

  test('is written on the way, so that a long run does not fill the memory', () => {
    const file = new LineFile('--trace', resolveTarget(at('large'), {}));
    const line = 'x'.repeat(9_999);
    for (let count = 0; count < 1_000; count++) file.writeLine(line);
    expect(statSync(at(`large.${process.pid}-0.part`)).size).toBeGreaterThan(5_000_000);
    file.close(never);
    expect(statSync(at('large')).size).toBe(10_000_000);
  });

  test('may be open already, and then has other content too', () => {
    needs('a POSIX system');
    writeFileSync(at('open'), 'before\n');
    const descriptor = openSync(at('open'), 'a');
    written(`/dev/fd/${descriptor}`, ['head']);
    writeFileSync(descriptor, 'after\n');
    closeSync(descriptor);
    expect(textOf('open')).toBe('before\nhead\nafter\n');
  });

  test('that cannot be written is refused', () => {
    expect(() => written(at('none/file'), [])).toThrow(
      `--trace: ${at('none/file')} cannot be written: there is no such directory`,
    );
  });

  test('on a full device says so', () => {
    needs('/dev/full');
    expect(written('/dev/full', ['head', 'one'])).toEqual({
      ...{ file: '/dev/full', why: 'no space left on the device', reached: null, toReplace: null },
    });
  });
});
