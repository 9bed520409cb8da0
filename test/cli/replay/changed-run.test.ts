import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import type { Report } from '../../../sim/report/report.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const run = (...args: string[]) => sim(args, { env: { INIT_CWD: folder }, systems });
const replay = (system: string, ...set: string[]) =>
  run('replay', `lectures/${system}-crash`, '--quiet', ...set.flatMap((each) => ['--set', each]));

const PAUSE = 'faults={at: 4s, pause: {nodes: zoe, for: 3s}}';

/** The commands of docs/how-to/teach.md. */
const ENDINGS = [
  ['chord', ['config.stabilize=1s'], /12s +2 +lookup 59 +✓/],
  ['supernode', ['config.strikes=1', PAUSE], / 6s +↳ south: removes zoe/],
  ['superpeer', ['config.redundancy=2', 'participants.west.role=superpeer'], /searches +✓ 3 correct/],
  ['news', ['traits.goesBackToAgent=true'], /east: 1 item after 1 retry/],
  ['gossip', ['config.expiry=2s'], /forgets the list of max although it is up/],
] as const;

test.each(ENDINGS)('the lecture on %s has the promised effect only with %j', async (system, set, effect) => {
  const { out } = await replay(system, ...set);
  expect(out).toMatch(/^This is not the recorded run/);
  expect(out).toMatch(effect);
  expect((await replay(system, 'strict=false', ...set.slice(1))).out).not.toMatch(effect);
});

test.each(ENDINGS)('a setting without effect gives the recorded verdicts and latencies of %s', async (system) => {
  const report = async (...more: string[]) =>
    JSON.parse((await run('replay', `lectures/${system}-crash`, '--json', ...more)).out);
  const [recorded, changed] = [await report(), await report('--set', 'strict=false')];
  const outcomes = ({ operations }: Report) => operations.map(({ verdicts, latency }) => ({ verdicts, latency }));
  expect(outcomes(changed)).toEqual(outcomes(recorded.parts.at(-1)));
});

test.each(['--rewrite', '--record a.recording --force'])('%s does not replace the recording', async (options) => {
  const [original, copy] = ['scenarios/lectures/news-crash.recording', join(folder, 'a.recording')];
  copyFileSync(original, copy);
  expect((await run('replay', 'a.recording', '--seed', '2', ...options.split(' '))).code).toBe(2);
  expect(readFileSync(copy)).toEqual(readFileSync(original));
});
