/** A user who follows the advice of a failed test gets a test that passes. */
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';
import { copies } from '../../support/systems/copies.ts';

const folder = temporaryFolder();
const findFailure = async (options: object) =>
  (await runFuzz(copies, { nodes: 2, runs: 1, within: '5s', ...options }, folder)).failure;

const WRITES = { write: { every: '1s' } };
const NEEDS_READ = /keep an operation under "operations"/;

test('the advice to end the only workload says that progress still needs an operation', async () => {
  const eventually = ['converged', 'progress'];
  expect(await findFailure({ eventually, operations: WRITES })).toMatch(NEEDS_READ);
  expect(await findFailure({ eventually, writes: WRITES })).toContain('undecided');
  expect(await findFailure({ eventually, writes: WRITES, operations: { echo: { every: '1s' } } })).toBeNull();
});

test('without a property about operations, it is enough to end the writes', async () => {
  const eventually = ['converged'];
  const failure = await findFailure({ eventually, operations: WRITES });
  expect(failure).toContain('from "operations" to "writes"');
  expect(failure).not.toMatch(NEEDS_READ);
  expect(await findFailure({ eventually, writes: WRITES })).toBeNull();
});
