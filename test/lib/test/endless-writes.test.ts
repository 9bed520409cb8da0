import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';
import { copies } from '../../support/systems/copies.ts';

const folder = temporaryFolder();
const options = { nodes: 2, config: { delay: '100ms' }, within: '5s', duration: '15s', runs: 3 };
const operations = { echo: '1/s', write: '2/s' };

test('a write under "operations" that keeps the system from converging is named, with its remedy', async () => {
  const { failure } = await runFuzz(copies, { ...options, operations, eventually: ['converged'] }, folder);
  expect(failure).toMatch(/^"converged" held without write\. .* under "writes"/m);
  const followed = { ...options, operations: { echo: '1/s' }, writes: { write: '2/s' }, calm: '5s' };
  expect((await runFuzz(copies, { ...followed, eventually: ['converged'] }, folder)).failure).toBeNull();
});

test('a property that fails without the operations too gets no such advice', async () => {
  const { failure } = await runFuzz(copies, { ...options, operations, eventually: { mine: () => 'no' } }, folder);
  expect(failure).toMatch(/^mine: no(?!.*"writes")/s);
});
