/** Tests with `fuzz` that would never end, or whose failure would be too long to read. */

import { expect, test } from 'vitest';
import { modify } from '../../../lib/index.ts';
import { chord, supernode } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { findFuzzFailure } from './fuzz-message.ts';

const folder = temporaryFolder();

test('an endless handler makes the test undecided, with its seed', async ({ onTestFinished }) => {
  const { random } = Math;
  onTestFinished(() => expect(Math.random, 'later tests may draw again').toBe(random));
  const stabilize = () => {
    for (;;);
  };
  const system = modify(chord, { name: 'loop', rules: { stabilize } });
  // A run counts as endless after 3 s of processor time. It gets those also with a fifth of a core.
  expect(await findFuzzFailure(system, { nodes: 3, always: () => null, seconds: 12 }, folder)).toMatch(
    /undecided.*seed 1/,
  );
});

test('a counterexample with a periodic exchange has at most 80 lines, and names the faulty handler', async () => {
  const system = modify(supernode, { name: 'lazy', builtInTimers: { supernode: { evaluate: (state) => state } } });
  const options = {
    ...{ variant: 'hardened', nodes: [4, 8], faults: ['restart', 'leave', 'pause'], runs: 3 },
    ...{ operations: { find: '1/s' }, eventually: ['indexes accurate'] },
  };
  const message = await findFuzzFailure(system, options, folder);
  expect(message).toContain('code: evaluate');
  expect(message.split('\n').length).toBeLessThanOrEqual(80);
});
