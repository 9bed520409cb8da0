import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { bookmarksOf } from '../../sim/recording/recording.ts';
import type { Report } from '../../sim/report/report.ts';
import { listOverrides } from '../../sim/scenario/changes.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isFull } from '../support/long.ts';

const folder = temporaryFolder();
const run = (...args: string[]) => sim(args, { env: { INIT_CWD: folder }, systems });

/** The command that gives the run of a lecture's last part. */
function readLastCommand(lecture: string): readonly string[] {
  const file = `scenarios/lectures/${lecture}.recording`;
  const [{ changes }] = readRecording(readFileSync(file), file).lecture.later;
  // With other seeds, only this pause makes sure that west has the area.
  const more = lecture === 'news-crash' ? ['faults={at: 0s, pause: {nodes: east, for: 2s}}'] : [];
  return ['replay', `lectures/${lecture}`, ...[...listOverrides(changes), ...more].flatMap((each) => ['--set', each])];
}

const ENDINGS = [
  ['chord-replicas', /1m44[.\d]*s +8: download notes.pdf \(key 30\) +✓/],
  ['chord-partition', /56.4s +9: .*download plan.txt.*\n.*plan.txt v2/],
  ['chord-crash', /12[.\d]*s +2: lookup 59 +✓/],
  ['supernode-crash', / 6s +↳ south: removes zoe/],
  ['superpeer-crash', /searches +3 +0 +0 /],
  ['news-crash', /east: 1 item after 1 retry/],
  ['gossip-crash', /forgets the list of \w+ although it is up/],
] as const;

test.each(ENDINGS)(
  'the last part of the lecture %s has its effect only with its first setting',
  async (lecture, effect) => {
    const command = readLastCommand(lecture);
    const { out } = await run(...command, '--quiet');
    expect(out).toMatch(/^This is not the recorded run/);
    expect(out).toMatch(effect);
    const control = await run(...command.with(3, 'strict=false'), '--quiet');
    expect(control.out).toMatch(/^This is not the recorded run/);
    expect(control.out).not.toMatch(effect);
  },
);

/** With seed 2, the agent of the news lecture first chooses the service that does not crash. */
const SEEDS = isFull ? Array.from({ length: 20 }, (_, index) => index + 1) : [2];

test.each(ENDINGS)('the setting, and not the seed, causes the effect in the lecture %s', async (lecture, effect) => {
  const command = readLastCommand(lecture);
  let lucky = 0;
  for (const seed of SEEDS) {
    expect((await run(...command, `--seed=${seed}`)).out).toMatch(effect);
    if (effect.test((await run(...command.with(3, 'strict=false'), `--seed=${seed}`)).out)) lucky++;
  }
  // Even a slow stabilization sometimes falls between Chord's crash and its lookup.
  expect(lucky).toBeLessThanOrEqual(lecture === 'chord-crash' ? SEEDS.length / 4 : 0);
});

test('the lecture on news stops right after the health check that it names', async () => {
  const file = 'scenarios/lectures/news-crash.recording';
  const { us } = bookmarksOf(readRecording(readFileSync(file), file)).find(({ title }) => title === 'A health check');
  const { out } = await run('replay', 'lectures/news-crash', '--set', 'strict=false', '--quiet');
  const [, seconds] = /([\d.]+)s +↳ agent: routes sport to east/.exec(out);
  expect(us / 1e6 - Number(seconds)).toSatisfy((after) => after >= 0 && after < 1);
});

test.each(ENDINGS)('a setting without effect gives the recorded verdicts and latencies of %s', async (lecture) => {
  const report = async (...more: string[]) =>
    JSON.parse((await run('replay', `lectures/${lecture}`, '--json', ...more)).out);
  const [recorded, changed] = [await report(), await report('--set', 'strict=false')];
  const outcomes = ({ operations }: Report) => operations.map(({ verdicts, latency }) => ({ verdicts, latency }));
  expect(outcomes(changed)).toEqual(outcomes(recorded.parts.at(-2)));
});

test.each(['--rewrite', '--record a.recording --force'])('%s does not replace the recording', async (options) => {
  const [original, copy] = ['scenarios/lectures/news-crash.recording', join(folder, 'a.recording')];
  copyFileSync(original, copy);
  expect((await run('replay', 'a.recording', '--seed', '2', ...options.split(' '))).code).toBe(2);
  expect(readFileSync(copy)).toEqual(readFileSync(original));
});

test('another script is refused, since the recorded crash would be gone', async () => {
  const { code, err } = await run('replay', 'lectures/news-crash', '--set', 'script={at: 1s, crash: east}');
  expect([code, err]).toEqual([2, expect.stringContaining('would replace the faults')]);
});

describe('a saved branch with slower timers', () => {
  const SLOWER = ['--set', 'config.stabilize=20s', '--set', 'config.fixFingers=20s'];
  const save = (keys: string) => {
    const script = `script: { after-event: 200, at: 5s, ${keys} }`;
    writeFileSync(join(folder, 'branch.yaml'), `system: chord\nnodes: 6\nduration: 10s\n${script}\n`);
  };

  test('keeps the time of its change', async () => {
    save('keep-time: true, crash: n1');
    const { out, err } = await run('branch.yaml', '--quiet', ...SLOWER);
    expect(out).toMatch(/ 5s +crash n1/);
    expect(err).toBe('');
  });

  test.each([
    [150, true],
    [250, false],
  ])('after an entry that waits for event %i, it gets a warning: %s', async (event, isWarned) => {
    const script = `[{ after-event: ${event}, crash: n2 }, { after-event: 200, at: 5s, keep-time: true, crash: n1 }]`;
    writeFileSync(join(folder, 'mixed.yaml'), `system: chord\nnodes: 6\nduration: 10s\nscript: ${script}\n`);
    const { err } = await run('mixed.yaml', '--quiet', ...SLOWER);
    expect(err.includes('"crash n1" waits for the "after-event" of an earlier entry')).toBe(isWarned);
  });

  test.each(['run', 'verify', 'why', 'diff'])('gets a warning from %s if it lacks keep-time', async (command) => {
    save('crash: n1');
    expect((await run(command, 'branch.yaml', ...SLOWER)).err).toMatch(/"crash n1" waits for its "after-event"/);
    expect((await run('branch.yaml', '--quiet')).err).not.toContain('after-event');
  });
});
