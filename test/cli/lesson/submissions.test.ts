/** From `--hand-in` to the grade with shipped lessons, also for forged submissions. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { saveProgress } from '../../../cli/lesson/progress.ts';
import { systems } from '../../../protocols/registry.ts';
import { NO_PROGRESS, type SettingValues, type StudentProgress } from '../../../sim/lesson/progress.ts';
import { withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { recordingText } from '../../../sim/recording/write.ts';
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
