/** Files on disks that are full, read-only or odd, and the limits on what is read. */
import fs, { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { Journal, readJournal } from '../../cli/cores/journal.ts';
import { LineFile } from '../../cli/files/line-file.ts';
import { Outputs, parseDescriptor, resolveTarget } from '../../cli/files/outputs.ts';
import { findStudyQuestion, listFolder, readBytes, readScenario, readTextAt } from '../../cli/files/read.ts';
import {
  extractRecording,
  isRecording,
  RecordingFile,
  readRecordingBytes,
  replaceRecording,
} from '../../cli/files/recording-file.ts';
import { commitTempFile, createTempFile, writeAtomically, writeNew, writeTo } from '../../cli/files/write.ts';
import { Simulation } from '../../sim/index.ts';
import { Recorder } from '../../sim/recording/recorder.ts';
import { MAX_DATA_LENGTH, MAX_TEXT_LENGTH } from '../../sim/scenario/bounds.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { failing, messageOf, replace, withShell, writeFiles } from '../support/cli/outside.ts';
import { GOSSIP, originOf, planFrom } from '../support/sim/recordings.ts';
import { answering } from './answering.ts';

const root = realpathSync(temporaryFolder());
const MIB = 1_048_576;
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const draftOf = (name: string, number = 0) => at(`${name}.${process.pid}-${number}.part`);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

describe('a draft', () => {
  test('takes the next free number, and the mode of its file', () => {
    fs.chmodSync(at('old'), 0o600);
    expect([createTempFile(at('old')), createTempFile(at('old'))]).toEqual([draftOf('old', 0), draftOf('old', 1)]);
    expect(statSync(draftOf('old')).mode).toBe(statSync(at('old')).mode);
  });

  test.each([
    ['EACCES', 'old', null],
    ['EPERM', 'old', null],
    ['EROFS', 'old', null],
    ['EACCES', 'missing', 'error EACCES'],
    ['ENOSPC', 'old', 'error ENOSPC'],
  ])('that gets %s is the file %s itself, unless: %s', (code, name, message) => {
    replace(fs, 'openSync', () => failing(code));
    expect(messageOf(() => expect(createTempFile(at(name))).toBe(at(name)))).toBe(message);
  });

  test('is copied over a mount point, which cannot be replaced', () => {
    replace(fs, 'renameSync', () => failing('EBUSY'));
    writeAtomically(at('old'), 'new');
    commitTempFile(at('old'), at('old'));
    expect(contents()).toEqual({ old: 'new' });
  });

  test('is removed if it cannot be put in place', () => {
    replace(fs, 'renameSync', () => failing('EIO'));
    expect(() => writeAtomically(at('old'), 'new')).toThrow('error EIO');
    expect(contents()).toEqual({ old: 'old' });
  });

  test('that is the file itself stays after an error', () => {
    replace(fs, 'openSync', () => failing('EACCES'));
    replace(fs, 'writeFileSync', () => failing('ENOSPC'));
    expect(() => writeAtomically(at('old'), 'new')).toThrow('error ENOSPC');
    expect(readdirSync(folder)).toEqual(['old']);
  });
});

describe('a new file', () => {
  test('is written on a file system without links', () => {
    replace(fs, 'linkSync', () => failing('EPERM'));
    expect([writeNew(folder, 'a', '.txt', 'one'), writeNew(folder, 'a', '.txt', 'two')]).toEqual(['a.txt', 'a-2.txt']);
    expect(contents()).toEqual({ old: 'old', 'a.txt': 'one', 'a-2.txt': 'two' });
  });

  test('leaves its name to a process that has just taken it', () => {
    replace(fs, 'existsSync', () => () => false);
    expect(writeNew(folder, 'old', '', 'new')).toBe('old-2');
    expect(contents()).toEqual({ old: 'old', 'old-2': 'new' });
  });
});

describe('the place of an output', () => {
  test('may be an open file', () => {
    const paths = ['/dev/stdout', '/dev/stderr', '/dev/fd/12', '/dev/null', '/dev/fd/x'];
    expect(paths.map(parseDescriptor)).toEqual([1, 2, 12, null, null]);
    const descriptor = fs.openSync(at('old'), 'a');
    const path = `/dev/fd/${descriptor}`;
    expect(resolveTarget(path, {})).toEqual({ path, file: path, holds: 'other' });
    writeTo(resolveTarget(path, {}), ' and new');
    fs.closeSync(descriptor);
    expect(contents()).toEqual({ old: 'old and new' });
  });

  test('is where its links lead', () => {
    mkdirSync(at('real'));
    symlinkSync('real', at('link'));
    symlinkSync('link/new', at('loose'));
    symlinkSync('circle', at('circle'));
    const places = ['old', 'link', 'link/new', 'loose', 'circle', 'old/below'].map((name) =>
      resolveTarget(at(name), {}),
    );
    expect(places.map(({ file, holds }) => [file, holds])).toEqual([
      [at('old'), 'file'],
      [at('real'), 'other'],
      [at('real/new'), 'nothing'],
      [at('real/new'), 'nothing'],
      [at('circle'), 'nothing'],
      [at('old/below'), 'nothing'],
    ]);
  });

  test('may be a device twice, and an earlier file of the same kind', async () => {
    await withShell(async (shell) => {
      const outputs = new Outputs({ 'the input': at('old'), 'no input': undefined }, {}, shell);
      for (const kind of ['trace', 'table']) await outputs.reserve('--out', '/dev/null', kind);
      await outputs.reserve('--out', at('new'), 'recording');
      expect(outputs.resolve(at('new'), 'recording').holds).toBe('nothing');
      expect(messageOf(() => outputs.resolve(at('new'), 'trace'))).toBe(`${at('new')} is the recording of this run`);
    });
  });

  test.each([
    [' YES ', true],
    ['y', true],
    ['yeah', false],
    ['', false],
  ])('is replaced after the answer "%s": %s', async (answer, agrees) => {
    const { result } = await withShell((shell) =>
      new Outputs({}, {}, answering(shell, [answer])).reserve('--out', at('old'), 'page').catch(() => null),
    );
    expect(result !== null).toBe(agrees);
  });
});

describe('a file of lines', () => {
  const LARGE = 'x'.repeat((1 << 18) + 1);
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
    [0, '', null],
    [2, '', null],
    [5, 'head\n', { seconds: 4 }],
    [8, 'head\n', { seconds: 4 }],
    [9, 'head\none\n', { seconds: 3 }],
    [11, 'head\none\n', { seconds: 3 }],
  ])('with room for %i bytes ends with its last whole line', (room, text, reached) => {
    const file = fileAt(at('new'), 'head', 'one', 'another');
    fillAfter(room);
    file.close();
    expect(contents()).toEqual({ old: 'old', new: text });
    expect(file.incomplete(lastLine)).toEqual({ file: at('new'), why, reached, toReplace: null });
  });

  test('keeps the pieces before the error, takes no line after it, and leaves the old file', () => {
    const file = fileAt(at('old'), 'head', LARGE);
    fillAfter(2);
    file.writeLine(LARGE);
    replace(fs, 'writeSync', () => failing('EIO'));
    file.writeLine('more');
    file.close();
    expect([readFileSync(at('old'), 'utf8'), statSync(draftOf('old')).size]).toEqual(['old', LARGE.length + 6]);
    const reached = { seconds: LARGE.length };
    expect(file.incomplete(lastLine)).toEqual({ file: draftOf('old'), why, reached, toReplace: at('old') });
  });

  test('begins each piece empty', () => {
    const file = fileAt(at('new'), LARGE, LARGE.slice(1));
    expect(statSync(at('new')).size).toBe(LARGE.length + 1);
    file.close();
    expect(statSync(at('new')).size).toBe(2 * LARGE.length + 1);
  });

  test('is never cut if the shell has opened it', () => {
    const descriptor = fs.openSync(at('old'), 'a');
    const file = fileAt(`/dev/fd/${descriptor}`, 'head');
    fillAfter(2);
    file.close();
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
    file.close();
    expect(() => fs.fstatSync(descriptor)).toThrow('EBADF');
    expect(wait.mock.results).toEqual([{ type: 'return', value: 'timed-out' }]);
    expect([contents().new, file.incomplete(lastLine)]).toEqual(['head\none\n', null]);
  });

  test('that cannot be put in place says where it is', () => {
    const file = fileAt(at('old'), 'head', 'one');
    replace(fs, 'renameSync', () => failing('EACCES'));
    file.close();
    expect(file.incomplete(lastLine)).toMatchObject({ file: draftOf('old'), why: 'permission denied' });
  });

  test('does not replace one that has appeared since its place was settled', () => {
    expect(messageOf(() => new LineFile('--trace', { path: 'a', file: at('old'), holds: 'nothing' }))).toBe(
      '--trace: a cannot be written: a file with this name exists now',
    );
  });
});

describe('a recording over an old file', () => {
  const recorder = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP));
  const overOld = () => new RecordingFile({ path: 'mine', file: at('old'), holds: 'file' }, { nowMs: () => 0 });
  const why = 'no space left on the device';

  test('leaves no draft if nothing could be written', () => {
    const file = overOld();
    replace(fs, 'writeFileSync', () => failing('ENOSPC'));
    file.attempt(recorder.recording('unfinished'));
    expect(contents()).toEqual({ old: 'old' });
  });

  test('keeps the draft with what was written', () => {
    const file = overOld();
    file.write(recorder.recording('unfinished'));
    replace(fs, 'writeFileSync', () => failing('ENOSPC'));
    file.attempt(recorder.recording('stopped'));
    expect(file.incomplete).toEqual({ file: draftOf('old'), why, reached: { event: 6, us: 0 }, toReplace: 'mine' });
    expect([contents().old, existsSync(draftOf('old'))]).toEqual(['old', true]);
  });

  test('is no draft any more once it is complete', () => {
    const file = overOld();
    file.write(recorder.recording('stopped'));
    replace(fs, 'writeFileSync', () => failing('ENOSPC'));
    file.attempt(recorder.recording('stopped'));
    expect(file.incomplete).toEqual({ file: 'mine', why, reached: { event: 6, us: 0 }, toReplace: null });
  });

  test('needs a folder', () => {
    const place = { path: 'mine', file: at('old/below'), holds: 'nothing' } as const;
    expect(messageOf(() => replaceRecording(place, recorder.recording('stopped')))).toBe(
      'mine: the recording cannot be written: there is no such folder',
    );
  });
});

describe('reading', () => {
  const withSize = (bytes: number) => {
    fs.truncateSync(at('old'), bytes);
    return at('old');
  };
  const tooLarge = (bytes: number) => `it is larger than ${bytes / MIB} MiB, the limit for such a file`;

  test('takes a file up to its limit, and closes it', () => {
    const closed: number[] = [];
    replace(fs, 'closeSync', (real) => (descriptor: number) => real(closed[closed.push(descriptor) - 1]));
    const path = withSize(MIB);
    closed.length = 0;
    expect([readBytes(path, MIB).length, closed.length]).toEqual([MIB, 1]);
    replace(fs, 'readSync', () => failing('EIO'));
    expect(messageOf(() => readBytes(withSize(MIB + 1), MIB))).toBe(tooLarge(MIB));
  });

  test('has room for the data in a scenario, and more for a recording', () => {
    const [scenario, recording] = [MAX_TEXT_LENGTH + MAX_DATA_LENGTH, 4 * MIB + MAX_DATA_LENGTH];
    expect(messageOf(() => readTextAt(withSize(scenario + 1)))).toBe(tooLarge(scenario));
    expect(messageOf(() => readRecordingBytes(withSize(recording + 1), {}))).toBe(
      `${at('old')}: ${tooLarge(recording)}`,
    );
  });

  test('tells studies, recordings and pages from other files', () => {
    expect(['a: b\nstudy:  Why?', 'title: a study: b'].map(findStudyQuestion)).toEqual(['Why?', null]);
    expect([isRecording(at('old'), {}), isRecording(at('none'), {})]).toEqual([false, false]);
    const page = (run: string) =>
      Buffer.from(`<!doctype html><script type="application/json" id="run">${run}</script>`);
    expect(messageOf(() => extractRecording(page('{'), 'a.html'))).toMatch(
      /^a\.html: the run in this page cannot be read: \w/,
    );
  });

  test('lists the names that match, in order', () => {
    replace(fs, 'readdirSync', () => () => ['b.yaml', 'c.txt', 'a.yaml']);
    expect(listFolder(folder, /yaml$/)).toEqual(['a.yaml', 'b.yaml']);
  });

  test('proposes a command only for a plain word', () => {
    const messageFor = (name: string) =>
      messageOf(() => readScenario(name, { PEERSCOPE_COMMAND: 'ps', INIT_CWD: folder }, ['verify']));
    expect(['verifi', 'verify.', 'verify/', 'old/below'].map(messageFor)).toEqual([
      'verifi: there is no such file\n  hint: did you mean the command "verify"?',
      'verify.: there is no such file\n  hint: ps list shows the scenarios',
      'verify/: there is no such file\n  hint: ps list shows the scenarios',
      'old/below: there is no such file',
    ]);
  });
});

test('a journal without one whole line is empty, and says where it cannot be written', () => {
  const journal = new Journal<number>(at('old'), {});
  expect([contents(), [...readJournal(at('old'), {})]]).toEqual([{ old: '' }, []]);
  fs.rmSync(folder, { recursive: true });
  const message = `${at('old')}: it cannot be written: there is no such file`;
  expect([messageOf(() => journal.append(1)), messageOf(() => journal.write([1]))]).toEqual([message, message]);
});
