/** From `--hand-in` to the grade with shipped lessons, also for forged submissions. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { saveProgress } from '../../../cli/lesson/progress.ts';
import { systems } from '../../../protocols/registry.ts';
import { NO_PROGRESS, type SettingValues, type StudentProgress } from '../../../sim/lesson/progress.ts';
import { withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { BY_TIME, recordRun } from '../../../sim/recording/recorder.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { fileOf, lessonNamed, recordingNamed } from '../../support/sim/course.ts';

const root = temporaryFolder();
const env = { INIT_CWD: root, XDG_STATE_HOME: root };
const run = (...args: string[]) => sim(args, { systems, env });
const NAME = '03-two-neighbours-crash';
const LESSON = resolve(fileOf(NAME));

function put(file: string, text: string): void {
  mkdirSync(join(root, file, '..'), { recursive: true });
  writeFileSync(join(root, file), text);
}

const sheetText = (name: string, work: Partial<StudentProgress> = {}) =>
  recordingText({ ...recordingNamed(NAME), sheet: { name, notes: '', work: { ...NO_PROGRESS, ...work } } });
/** As a student who knows how to renew the digest. */
const forged = (text: string, from: string | RegExp, to: string) => withDigest(withoutDigest(text.replace(from, to)));
const claim = (successors: number, replicas: number, passed = true) => ({
  values: { 'config.successors': successors, 'config.replicas': replicas } satisfies SettingValues,
  runs: [{ seed: 1, passed, finding: '', messages: 0 }],
});

it('a student in the terminal hands in the kept work, and nothing is replaced unasked', async () => {
  saveProgress(lessonNamed(NAME), { ...NO_PROGRESS, answers: { 1: ['42'] }, tries: [claim(3, 3)] }, { env } as never);
  mkdirSync(join(root, 'own'));
  const args = ['replay', LESSON, '--hand-in', 'own/a.recording', '--name', '=Ana', '--notes', 'Three, "copies"'];
  expect((await run(...args)).out).toBe('own/a.recording: the sheet of =Ana, 1 of 5 questions answered, 1 try\n');
  expect((await run(...args)).err).toContain('already exists');
  const { code, out } = await run('replay', 'own', '--marks', 'marks.csv');
  expect([code, out]).toEqual([0, expect.stringMatching(/=Ana +- 1 - - - +1\/5 +reached, try 1 +unchanged +ok\n/)]);
  expect(readFileSync(join(root, 'marks.csv'), 'utf8')).toContain(
    `a.recording,'=Ana,Two neighbours crash,1,0,0,4,reached,1,config.replicas=3,unchanged,,ok,"Three, ""copies""",none,,first try,42,`,
  );
  expect((await run('replay', 'own', '--marks', 'own/a.recording', '--force')).err).toContain('is the homework');
  expect((await run('replay', 'own/a.recording', '--rewrite')).err).toContain('is not rewritten');
});

it('a lesson goes with the branch of a student, and only with one of its own run', async () => {
  const { lesson: _, ...given } = recordingNamed(NAME);
  const scenario = loadScenario(given.scenario.text, { file: NAME, systems });
  const fault = scenario.ok ? scenario.plan.actions[0] : null;
  if (!scenario.ok || fault === null) throw new Error('the lesson does not load');
  const cue = { event: BY_TIME, us: 5_000_000, inject: fault.action, label: 'crash early' };
  put('branch.recording', recordingText(recordRun(scenario.plan, given, [cue], { ...cue, us: 9_000_000 }, 'stopped')));
  mkdirSync(join(root, 'branches'));
  const args = ['replay', LESSON, '--hand-in', 'branches/a.recording', '--name', 'Ana', '--branch'];
  expect((await run(...args, resolve(fileOf('02-a-peer-joins')))).err).toContain('is another run');
  expect((await run(...args, LESSON)).err).toContain('has no change');
  await run(...args, 'branch.recording');
  expect((await run('replay', 'branches')).out).toMatch(/ changed +ok\n.*changed: crash early at 5s/s);
  const text = readFileSync(join(root, 'branches/a.recording'), 'utf8');
  put('branches/a.recording', forged(text, /fingerprint: \S+/, `fingerprint: ${'a'.repeat(16)}`));
  expect(await run('replay', 'branches')).toMatchObject({ code: 3, out: expect.stringContaining('differs') });
});

it('a renewed digest does not help, and broken files stop no other', async () => {
  put('lies/a.recording', sheetText('Claims', { tries: [claim(3, 2)] }));
  put('lies/b.recording', sheetText('Two', { tries: [claim(4, 3)] }));
  const wrong = sheetText('Key', { answers: { 1: ['26'] } });
  put('lies/c.recording', forged(wrong, /peer: "42"(\n.*right: true[\s\S]*?)peer: "26"/, 'peer: "26"$1peer: "42"'));
  put('lies/d.recording', forged(sheetText('Seeds'), /seeds:\n( +- \d\n)+/, 'seeds: [1]\n'));
  put('lies/e.html', '<!doctype html><script type="application/json" id="run">{</script>');
  put('lies/f.txt', 'https://course.example/run.html#abcd');
  put('lies/g.recording', sheetText('Cut').slice(0, 900));
  put('lies/h.recording', sheetText('\u001b[2J'));
  mkdirSync(join(root, 'lies/i.recording'));
  const { code, out } = await run('replay', 'lies');
  expect(out).toMatch(/Claims .* missed +unchanged +edited\n/);
  expect(out).toMatch(/Two .* not tried +unchanged +edited\n/);
  expect(out).toMatch(/Key +- x - - - .* other task\n.*in: right answers;/s);
  expect(out).toMatch(/Seeds .* other task\n.*in: exercise;/s);
  expect(out).toMatch(/e\.html: .*\nf\.txt: the link is not complete\ng\.recording: .*incomplete.*\ni\.recording: /);
  expect(out).not.toContain('\u001b');
  expect(code).toBe(2);
});

it("--against names the teacher's lesson", async () => {
  put('named/a.recording', sheetText('Ana'));
  const against = (path: string) => run('replay', 'named', '--against', path);
  expect((await against(LESSON)).code).toBe(0);
  expect((await against(resolve(fileOf('02-a-peer-joins')))).out).toContain('its task is none of yours');
  expect((await against('named')).err).toContain('expected your own lesson');
});

it('a challenge counts only with the controls that it frees', async () => {
  mkdirSync(join(root, 'play'));
  const start = ['churn.crashes=20/min', 'churn.joins=20/min'];
  const students = {
    Solves: [...start, 'config.replicas=3'],
    Fails: [...start, 'config.replicas=1'],
    Calm: ['churn.crashes=0/min', 'churn.joins=0/min'],
    Short: [...start, 'config.replicas=3', 'churn.until=40s'],
  };
  for (const [name, edits] of Object.entries(students)) {
    const sets = edits.flatMap((edit) => ['--set', edit]);
    await run('play/chord', ...sets, '--until', '1s', '--quiet', '--force', '--record', 'run.recording');
    const sheet = ['--hand-in', `play/${name}.recording`, '--name', name, '--challenge', 'Save the files'];
    expect((await run('replay', 'run.recording', ...sheet)).err).toBe('');
  }
  const { out } = await run('replay', 'play');
  expect(out).toMatch(/Calm +missed.*\n +Fails +missed.*\n +Short +missed.*\n +Solves +reached/);
  expect(out.match(/more than the challenge allows/g)).toHaveLength(2);
});
