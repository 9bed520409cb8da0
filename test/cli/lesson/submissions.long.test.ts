/** Submissions with a student's own branch, or for a challenge. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { BY_TIME, recordRun } from '../../../sim/recording/recorder.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { fileOf, recordingNamed } from '../../support/sim/course.ts';

const root = temporaryFolder();
const env = { INIT_CWD: root, XDG_STATE_HOME: root };
const run = (...args: string[]) => sim(args, { systems, env });
const NAME = '03-two-neighbours-crash';
const LESSON = resolve(fileOf(NAME));

function put(file: string, text: string): void {
  mkdirSync(join(root, file, '..'), { recursive: true });
  writeFileSync(join(root, file), text);
}
/** As a student who knows how to renew the digest. */
const forged = (text: string, from: string | RegExp, to: string) => withDigest(withoutDigest(text.replace(from, to)));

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
