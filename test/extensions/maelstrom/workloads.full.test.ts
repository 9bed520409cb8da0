/** The correct programs with more seeds, in `test:all`. */
import { afterAll, expect, test } from 'vitest';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { CASE_FACTOR } from '../../support/long.ts';
import { loadProgram, runTest } from './harness.ts';
import { CORRECT_PROGRAMS } from './programs.ts';

const SEEDS = Math.ceil(5 * CASE_FACTOR);

afterAll(stopProcesses);

test.each(CORRECT_PROGRAMS)('%s passes %o with many seeds', { timeout: 600_000 }, (name, options) => {
  const program = loadProgram(name);
  for (let seed = 1; seed <= SEEDS; seed++) expect(runTest(program, options, seed), `seed ${seed}`).toEqual({});
});
