/** Files that are written line by line while a run goes on, and recordings that are written again and again. */
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LineFile } from '../../cli/files/line-file.ts';
import { resolveTarget } from '../../cli/files/outputs.ts';
import { RecordingFile } from '../../cli/files/recording-file.ts';
import { Simulation } from '../../sim/index.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { Recorder } from '../../sim/recording/recorder.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { GOSSIP, originOf, planFrom } from '../support/sim/recordings.ts';

const folder = temporaryFolder();
const at = (name: string) => join(folder, name);
const textOf = (name: string) => readFileSync(at(name), 'utf8');
const filesLike = (name: string) => readdirSync(folder).filter((file) => file.startsWith(name));
const never = () => null;

function written(path: string, lines: readonly string[]): LineFile {
  const file = new LineFile('--trace', resolveTarget(path, {}));
  for (const line of lines) file.writeLine(line);
  file.close();
  return file;
}

describe('a file of lines', () => {
  test('is new, or replaces an old one when it is complete', () => {
    expect(written(at('new'), ['head', 'one']).incomplete(never)).toBeNull();
    const second = new LineFile('--trace', resolveTarget(at('new'), {}));
    second.writeLine('head');
    second.writeLine('two');
    expect([textOf('new'), filesLike('new').length]).toEqual(['head\none\n', 2]);
    second.close();
    expect([textOf('new'), filesLike('new').length]).toEqual(['head\ntwo\n', 1]);
  });

  test('with only its head is none: an old one stays', () => {
    written(at('empty'), ['head']);
    expect(filesLike('empty')).toEqual([]);
    writeFileSync(at('kept'), 'old');
    written(at('kept'), ['head']);
    expect([textOf('kept'), filesLike('kept')]).toEqual(['old', ['kept']]);
  });

  test('is written in large pieces', () => {
    const file = new LineFile('--trace', resolveTarget(at('large'), {}));
    const line = 'x'.repeat(1 << 16);
    for (let count = 0; count < 4; count++) file.writeLine(line);
    expect(textOf('large')).toBe('');
    file.writeLine('y');
    expect(textOf('large')).toBe(`${line}\n`.repeat(4).concat('y\n'));
    file.close();
  });

  test('may be open already, and then has other content too', () => {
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

  test.skipIf(!existsSync('/dev/full'))('on a full device says so', () => {
    expect(written('/dev/full', ['head', 'one']).incomplete(never)).toEqual({
      ...{ file: '/dev/full', why: 'no space left on the device', reached: null, toReplace: null },
    });
  });
});

describe('a recording', () => {
  const recorder = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP));
  const fileAt = (name: string) => {
    const clock = { nowMs: 0 };
    return { clock, file: new RecordingFile(resolveTarget(at(name), {}), { nowMs: () => clock.nowMs }) };
  };
  const unfinished = () => recorder.recording('unfinished');

  test('is written every two seconds', () => {
    const { clock, file } = fileAt('often');
    const isWrittenAt = (nowMs: number) => {
      clock.nowMs = nowMs;
      file.writeIfDue(unfinished);
      const isThere = existsSync(at('often'));
      rmSync(at('often'), { force: true });
      return isThere;
    };
    expect([1_999, 2_000, 3_999, 4_000].map(isWrittenAt)).toEqual([false, true, false, true]);
  });

  test('replaces an old one at its end', () => {
    writeFileSync(at('replaced'), 'old');
    const { file } = fileAt('replaced');
    file.write(unfinished());
    expect([textOf('replaced'), filesLike('replaced').length]).toEqual(['old', 2]);
    file.write(recorder.recording('stopped'));
    expect([filesLike('replaced').length, file.incomplete]).toEqual([1, null]);
    expect(readRecording(readFileSync(at('replaced')), 'replaced').ended.how).toBe('stopped');
  });

  test('that can no longer be written says how far it is good, until it can', () => {
    mkdirSync(at('gone'));
    const { file } = fileAt('gone/a.recording');
    file.write(unfinished());
    rmSync(at('gone'), { recursive: true });
    file.attempt(unfinished());
    const why = 'there is no such folder';
    const reached = { event: expect.any(Number), us: 0 };
    expect(file.incomplete).toEqual({ file: at('gone/a.recording'), why, reached, toReplace: null });
    expect(() => file.write(unfinished())).toThrow(
      `${at('gone/a.recording')}: the recording cannot be written: ${why}`,
    );
    mkdirSync(at('gone'));
    file.attempt(unfinished());
    expect(file.incomplete).toBeNull();
  });

  test('whose first write fails leaves no draft', () => {
    mkdirSync(at('folder'));
    const { file } = fileAt('folder');
    file.attempt(unfinished());
    expect(file.incomplete).toMatchObject({ file: at('folder'), why: 'it is not a file', reached: null });
    expect(filesLike('folder')).toEqual(['folder']);
  });
});
