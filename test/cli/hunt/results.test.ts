import fs, { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resumeJournal } from '../../../cli/hunt/journal.ts';
import type { HuntResults } from '../../../cli/hunt/results.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace } from '../../support/cli/outside.ts';
import { addRun, result, resultsIn } from './scripted-results.ts';

const root = temporaryFolder();
const filesOf = ({ counterexamples }: HuntResults) => counterexamples.map(({ file }) => file);

test('the plain name of a finding is left to an earlier seed that was interrupted', () => {
  const { results } = resultsIn(root);
  addRun(results, result(3, 'ring'), true);
  expect(filesOf(results)).toEqual(['out/greeters-ring-seed-3.yaml']);
});

test('findings are saved once, until the disk is full', () => {
  const { results, onFound, env } = resultsIn(root);
  addRun(results, result(2, 'ring'));
  addRun(results, result(3, 'ring'));
  replace(fs, 'linkSync', () => failing('EPERM'));
  replace(fs, 'renameSync', () => failing('EDQUOT'));
  addRun(results, result(4, 'heals'));
  addRun(results, result(5));
  expect(onFound.mock.calls).toEqual([[result(2, 'ring').failures[0], 2, 'out/greeters-ring.yaml']]);
  expect(results.problem?.message).toBe('out: no more findings can be saved there: your disk quota is full');
  expect(resumeJournal('out', {}, env).earlier.map(({ seed }) => seed)).toEqual([2, 3, 4]);
  expect(filesOf(results)).toEqual(['out/greeters-ring.yaml', null]);
});

test('a finding stays for the report if the folder is gone', () => {
  const { results, env } = resultsIn(root);
  rmSync(join(env.INIT_CWD, 'out'), { recursive: true });
  addRun(results, result(2, 'ring'));
  expect(results.problem?.message).toBe('out: no more findings can be saved there: there is no such file');
  expect(filesOf(results)).toEqual([null]);
});
