import { lstatSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readRecording } from '../../../sim/recording/read.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { CRASH, SCENARIO } from '../../support/cli/small-course.ts';
import { needs } from '../../support/needs.ts';
import { plainDraft, recordDraft, submissionText, withScenario } from '../../support/sim/drafts.ts';
import { compareTranscript } from '../transcript.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder };
const run = (line: string, setting: Setting = {}) => sim(line.split(' '), { env, ...setting });
const recordingAt = (name: string) => readRecording(readFileSync(join(folder, name)), name);

const LATER = SCENARIO.replace('1500ms', '2s');
const DRAFT = plainDraft(SCENARIO, '', `[{ bookmark: Before, at: 1s }, ${CRASH}]`);
const [whole, drafted, later] = [plainDraft(SCENARIO), DRAFT, plainDraft(LATER)].map((text) => recordDraft(text));
writeFiles(folder, {
  'patience.yaml': SCENARIO,
  'long.yaml': 'system: greeters\nnodes: 2\nduration: 10h\n',
  'whole.recording': recordingText(whole),
  'draft.recording': DRAFT,
  'differs.recording': recordingText(withScenario(whole, LATER)),
  'copy.recording': recordingText(withScenario(whole, LATER)),
  'edited.recording': recordingText(whole).replace('1500ms', '2s'),
  'old.recording': recordingText({ ...withScenario(whole, 'system: greeters\nduration: soon\n'), engine: '0.0.1' }),
});

describe('replay', () => {
  test('says whether the run is the same, or what is wrong', async () => {
    await run('patience.yaml --quiet --seed 8 --set nodes=3 --until 2s --record early.recording');
    const recordings = { WHOLE: whole, EARLY: recordingAt('early.recording'), DRAFTED: drafted, LATER: later };
    const fingerprints = Object.entries(recordings).map(([name, { ended }]) => [name, ended.fingerprint]);
    await compareTranscript(`${import.meta.dirname}/testdata/replay.txt`, { env }, Object.fromEntries(fingerprints));
  });

  test('has the first event that differs in its JSON', async () => {
    const { code, out } = await run('replay differs.recording --json --quiet');
    expect(code).toBe(3);
    expect(JSON.parse(out)).toMatchObject({
      same: false,
      divergence: { at: 'trail', events: [{ timeUs: 2_000_000 }] },
    });
  });

  test('wraps long titles and notes', async () => {
    const words = 'word '.repeat(17).trim();
    const wordy = recordDraft(plainDraft(SCENARIO, '', `[{ bookmark: ${words}, at: 1s }]`));
    writeFiles(folder, { 'wordy.recording': submissionText(wordy, 'Ana', { notes: words }) });
    const { out } = await run('replay wordy.recording --quiet');
    expect(out).toMatch(/^ {2}1s {2}\[word.*\n {6}word/m);
    expect(out).not.toMatch(/.{81}/);
  });
});

describe('--record', () => {
  test('does not change the run', async () => {
    const line = 'patience.yaml --seed 9 --set nodes=3 --json --quiet';
    const { fingerprint } = JSON.parse((await run(line)).out).run;
    await run(`${line} --record same.recording`);
    expect(recordingAt('same.recording')).toMatchObject({
      seed: '9',
      overrides: ['nodes=3'],
      ended: { how: 'complete', fingerprint },
    });
  });

  test.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('leaves a recording that replays after %s', async (name, code) => {
    const signal = { name, afterTurns: 1 };
    expect((await run(`long.yaml --quiet --record ${name}.recording`, { signal })).code).toBe(code);
    expect(recordingAt(`${name}.recording`).ended.how).toBe('interrupted');
    expect((await run(`replay ${name}.recording --quiet`)).code).toBe(0);
  });

  test('writes the target of a link, and touches no other file', async () => {
    needs('symbolic links');
    writeFiles(folder, { 'linked/real.recording': 'old', 'linked/real.recording.part': 'mine' });
    symlinkSync('real.recording', join(folder, 'linked/link.recording'));
    await run('patience.yaml --quiet --force --record linked/link.recording');
    expect(recordingAt('linked/real.recording').ended).toEqual(whole.ended);
    expect(lstatSync(join(folder, 'linked/link.recording')).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(folder, 'linked/real.recording.part'), 'utf8')).toBe('mine');
    expect(readdirSync(join(folder, 'linked'))).toHaveLength(3);
  });

  test.each([
    ['none/a.recording', 'there is no such directory'],
    ['patience.yaml', 'is an input of this command'],
    ['.', 'it is a directory'],
    ['/dev/null', 'it is not a file'],
  ])('refuses %s before the run', async (target, reason) => {
    if (target === '/dev/null') needs('a POSIX system');
    expect(await run(`patience.yaml --quiet --record ${target}`)).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(reason),
    });
  });
});
