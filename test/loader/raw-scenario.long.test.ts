import { expect, test } from 'vitest';
import { loadSource } from '../../loader/load.ts';
import { findSetupError } from '../../loader/raw-scenario.ts';
import { customGreeters } from '../cli/custom-greeters.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';

const env = { INIT_CWD: temporaryFolder(), PEERSCOPE_COMMAND: 'ps' };
const FEW = 'system: greeters\nnodes: 1\nduration: 2s\n';
writeFiles(env.INIT_CWD, { 'few.yaml': FEW });

test('the search for a setup error plays only the beginning of a long run', async () => {
  let beats = 0;
  const systems = customGreeters(() => void beats++);
  const { result } = await withShell((shell) => loadSource('few.yaml', { set: ['duration=1000h'] }, shell), {
    env,
    systems,
  });
  expect(findSetupError(result)).toBeNull();
  // The whole run has 3,600,000 beats.
  expect(beats).toBeGreaterThan(1_000);
  expect(beats).toBeLessThan(1_000_000);
});
