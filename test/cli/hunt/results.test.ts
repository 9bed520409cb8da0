import fs, { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resumeJournal } from '../../../cli/hunt/journal.ts';
import type { HuntResults } from '../../../cli/hunt/results.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace } from '../../support/cli/outside.ts';
import { result, resultsIn } from './scripted-results.ts';

const root = temporaryFolder();
const filesOf = ({ counterexamples }: HuntResults) => counterexamples.map(({ file }) => file);

test('only the seeds that are asked for come from the journal', () => {
  const { results } = resultsIn(root, { earlier: [1, 2, 5, 6].map((seed) => result(seed)) });
  expect([...results.missing()]).toEqual([3, 4]);
  results.count();
  expect(results.tally.seeds).toBe(1);
  results.end();
  expect(results.tally.seeds).toBe(2);
});

test('the plain name of a finding is left to an earlier seed that was interrupted', () => {
  const { results, env } = resultsIn(root, { count: 3 });
  results.add(result(4, 'ring'));
  results.add(result(3, 'ring'));
  expect(readdirSync(join(env.INIT_CWD, 'out'))).toEqual(['journal.ndjson']);
  results.end();
  expect(filesOf(results)).toEqual(['out/greeters-ring-seed-3.yaml']);

  const { results: resumed } = resultsIn(root, { env, count: 3, ...resumeJournal('out', {}, env) });
  expect([...resumed.missing()]).toEqual([2]);
  resumed.add(result(2, 'ring'));
  expect(resumed.tally.seeds).toBe(3);
  expect(filesOf(resumed)).toEqual(['out/greeters-ring.yaml']);
});

test('findings are saved once, until the disk is full', () => {
  const { results, onFound, env } = resultsIn(root);
  results.add(result(2, 'ring'));
  results.add(result(3, 'ring'));
  replace(fs, 'linkSync', () => failing('EPERM'));
  replace(fs, 'renameSync', () => failing('EDQUOT'));
  results.add(result(4, 'heals'));
  results.add(result(5));
  expect(onFound.mock.calls).toEqual([[result(2, 'ring').failures[0], 2, 'out/greeters-ring.yaml']]);
  expect(results.problem?.message).toBe('out: no more findings can be saved there: your disk quota is full');
  expect(resumeJournal('out', {}, env).earlier.map(({ seed }) => seed)).toEqual([2, 3, 4]);
  expect(filesOf(results)).toEqual(['out/greeters-ring.yaml', null]);
});

test('a finding stays for the report if the folder is gone', () => {
  const { results, env } = resultsIn(root);
  rmSync(join(env.INIT_CWD, 'out'), { recursive: true });
  results.add(result(2, 'ring'));
  expect(results.problem?.message).toBe('out: no more findings can be saved there: there is no such file');
  expect(filesOf(results)).toEqual([null]);
});
