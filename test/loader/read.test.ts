import fs, { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { resolveTarget } from '../../cli/files/target.ts';
import { writeOutput } from '../../cli/files/write.ts';
import { isFolder, listFolder, readBytes, readScenario, readText, readTextAt } from '../../loader/read.ts';
import { extractRecording, isRecording, readRecordingBytes } from '../../loader/read-recording.ts';
import { MAX_DATA_LENGTH, MAX_TEXT_LENGTH } from '../../sim/scenario/language/bounds.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { failing, messageOf, replace, writeFiles } from '../support/cli/outside.ts';
import { SAVED } from '../support/data-files.ts';
import { isLong } from '../support/long.ts';
import { needs } from '../support/needs.ts';

const root = realpathSync(temporaryFolder());
const MIB = 1_048_576;
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);

describe('reading files', () => {
  const withSize = (bytes: number) => {
    fs.truncateSync(at('old'), bytes);
    return at('old');
  };
  const tooLarge = (bytes: number) => `it is larger than ${bytes / MIB} MiB, the limit for such a file`;

  test('takes a file up to its limit, and refuses a larger one unread', () => {
    expect(readBytes(withSize(MIB), MIB)).toHaveLength(MIB);
    replace(fs, 'readSync', () => failing('EIO'));
    expect(messageOf(() => readBytes(withSize(MIB + 1), MIB))).toBe(tooLarge(MIB));
  });

  test.runIf(isLong)('has room for the largest scenario with its data, also in a recording', () => {
    const largest = MAX_TEXT_LENGTH + MAX_DATA_LENGTH;
    expect(readRecordingBytes(withSize(largest + 1), {}).length).toBe(largest + 1);
    expect(messageOf(() => readTextAt(at('old')))).toBe(tooLarge(largest));
    expect(messageOf(() => readRecordingBytes(withSize(10 * largest), {}))).toContain(
      `${at('old')}: it is larger than`,
    );
  });

  test('does not take another file for a recording, and reports an HTML file whose embedded run is damaged', () => {
    expect([isRecording(at('old'), {}), isRecording(at('none'), {})]).toEqual([false, false]);
    const page = (run: string) =>
      Buffer.from(`<!doctype html><script type="application/json" id="run">${run}</script>`);
    expect(messageOf(() => extractRecording(page('{'), 'a.html'))).toMatch(
      /^a\.html: the run in this HTML file cannot be read: \w/,
    );
  });

  test('lists the names that match, in order', () => {
    replace(fs, 'readdirSync', () => () => ['b.yaml', 'c.txt', 'a.yaml']);
    expect(listFolder(folder, /yaml$/)).toEqual(['a.yaml', 'b.yaml']);
  });

  test('proposes a command only for a plain word', () => {
    const messageFor = (name: string) =>
      messageOf(() => readScenario(name, { PEERSCOPE_COMMAND: 'ps', INIT_CWD: folder }, ['verify']));
    expect(['verifi', 'verify.', 'verify/'].map(messageFor)).toEqual([
      'verifi: there is no such file\n  hint: did you mean the command "verify"?',
      'verify.: there is no such file\n  hint: ps list shows the scenarios',
      'verify/: there is no such file\n  hint: ps list shows the scenarios',
    ]);
  });

  test('has no hint for a path below a file', () => {
    needs('a POSIX system');
    const env = { PEERSCOPE_COMMAND: 'ps', INIT_CWD: folder };
    expect(messageOf(() => readScenario('old/below', env, ['verify']))).toBe('old/below: there is no such file');
  });
});

describe('a file', () => {
  const folder = realpathSync(temporaryFolder());
  const at = (name: string) => join(folder, name);
  const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
  const env = envIn(folder);
  const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nseed: 5\n';
  writeFiles(folder, {
    'package.json': '{}',
    'few.yaml': FEW,
    'course/delays.csv': '0\n',
  });

  test('that does not tell its size is read up to the limit, to the byte', () => {
    replace(fs, 'fstatSync', () => () => ({ size: 0 }));
    expect(readBytes(at('few.yaml'), FEW.length).toString()).toBe(FEW);
    expect(messageOf(() => readBytes(at('few.yaml'), FEW.length - 1))).toMatch(/^it is larger than /);
  });

  test('in UTF-16 is read as a scenario and as a recording', async () => {
    const inUtf16 = SAVED['as UTF-16'];
    writeFiles(folder, { 'saved.yaml': inUtf16(FEW) });
    expect((await sim(['saved.yaml', '--quiet', '--record', 'a.recording'], { env })).code).toBe(0);
    writeFiles(folder, { 'saved.recording': inUtf16(fs.readFileSync(at('a.recording'), 'utf8')) });
    expect((await sim(['replay', 'saved.recording', '--quiet'], { env })).code).toBe(0);
  });

  test('in another encoding is refused with its line', () => {
    writeFiles(folder, { 'ansi.yaml': Buffer.from(`${FEW}title: á`, 'latin1') });
    expect(messageOf(() => readScenario('ansi.yaml', env, []))).toContain('ansi.yaml: it is not UTF-8: line 5');
  });

  test('is no folder, and a missing folder has no names', () => {
    expect(['course', 'few.yaml', 'none'].map((name) => isFolder(name, env))).toEqual([true, false, false]);
    expect(listFolder(at('none'), /./)).toEqual([]);
  });

  test('is named as the user wrote it if it cannot be read or written', () => {
    expect(readText('few.yaml', env)).toEqual(FEW);
    expect(messageOf(() => readText('none', env))).toBe('none: there is no such file');
    expect(messageOf(() => writeOutput(resolveTarget('none/a.csv', env), ''))).toBe(
      'none/a.csv was not written: there is no such directory.',
    );
  });

  test('that is a page gives its recording, or says that it has none', () => {
    const page = (recording: string | null) =>
      Buffer.from(`<!doctype html><script type="application/json" id="run">${JSON.stringify({ recording })}</script>`);
    expect(Buffer.from(extractRecording(page('moments'), 'a.html') ?? []).toString()).toBe('moments');
    expect(messageOf(() => extractRecording(page(null), 'a.html'))).toBe(
      'a.html: this HTML file contains no recording',
    );
  });
});
