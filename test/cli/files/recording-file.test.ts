import fs, { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { RecordingFile } from '../../../cli/files/recording-file.ts';
import { resolveTarget } from '../../../cli/files/target.ts';
import { Simulation } from '../../../sim/index.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, messageOf, replace, writeFiles } from '../../support/cli/outside.ts';
import { GOSSIP, originOf, planFrom } from '../../support/sim/recordings.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const draftOf = (name: string, number = 0) => at(`${name}.${process.pid}-${number}.part`);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

describe('a recording over an old file', () => {
  const recorder = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP));
  const overOld = () => new RecordingFile({ ...resolveTarget(at('old'), {}), path: 'mine' }, { nowMs: () => 0 });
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
    expect(file.incomplete).toEqual({
      file: basename(draftOf('old')),
      why,
      reached: { event: 6, us: 0 },
      toReplace: 'mine',
    });
    expect(contents().old).toBe('old');
    expect(existsSync(draftOf('old'))).toBe(true);
  });

  test('leaves it if the run was interrupted, and takes the next name', () => {
    const file = overOld();
    file.write(recorder.recording('unfinished'));
    expect(messageOf(() => file.write(recorder.recording('interrupted'), true))).toBe(
      'mine was not replaced: the run was cut short. The output is in old-2.',
    );
    expect(contents()).toEqual({ old: 'old', 'old-2': expect.stringContaining('how: interrupted') });
  });

  test('needs a folder', () => {
    const file = new RecordingFile({ ...resolveTarget(at('old/below'), {}), path: 'mine' }, { nowMs: () => 0 });
    expect(messageOf(() => file.write(recorder.recording('stopped')))).toBe(
      'mine: the recording cannot be written: there is no such directory',
    );
  });
});

describe('a recording', () => {
  const folder = temporaryFolder();
  const at = (name: string) => join(folder, name);
  const textOf = (name: string) => readFileSync(at(name), 'utf8');
  const filesLike = (name: string) => readdirSync(folder).filter((file) => file.startsWith(name));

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
      const part = at(`often.${process.pid}-0.part`);
      const isThere = existsSync(part);
      rmSync(part, { force: true });
      return isThere;
    };
    expect([1_999, 2_000, 3_999, 4_000].map(isWrittenAt)).toEqual([false, true, false, true]);
  });

  test('replaces an old one at its end', () => {
    writeFileSync(at('replaced'), 'old');
    const { file } = fileAt('replaced');
    file.write(unfinished());
    expect(textOf('replaced')).toBe('old');
    expect(filesLike('replaced').length).toBe(2);
    // A run that has violated the contract has this end in each write.
    file.write({ ...unfinished(), ended: { ...unfinished().ended, how: 'broken' } });
    expect(textOf('replaced')).toBe('old');
    file.write(recorder.recording('stopped'), true);
    expect(filesLike('replaced').length).toBe(1);
    expect(file.incomplete).toBeNull();
    expect(readRecording(readFileSync(at('replaced')), 'replaced').ended.how).toBe('stopped');
  });

  test('that can no longer be written says how far it is good, until it can', () => {
    mkdirSync(at('gone'));
    const { file } = fileAt('gone/a.recording');
    file.write(unfinished());
    rmSync(at('gone'), { recursive: true });
    file.attempt(unfinished());
    const why = 'there is no such directory';
    const reached = { event: expect.any(Number), us: 0 };
    expect(file.incomplete).toEqual({
      file: at(`gone/a.recording.${process.pid}-0.part`),
      why,
      reached,
      toReplace: null,
    });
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
