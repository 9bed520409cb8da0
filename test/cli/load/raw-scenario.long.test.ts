import { expect, test } from 'vitest';
import { loadSource } from '../../../cli/load/load.ts';
import { findSetupError } from '../../../cli/load/raw-scenario.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../../support/cli/outside.ts';
import { customGreeters } from '../custom-greeters.ts';

const env = { INIT_CWD: temporaryFolder(), PEERSCOPE_COMMAND: 'ps' };
const FEW = 'system: greeters\nnodes: 1\nduration: 2s\n';
writeFiles(env.INIT_CWD, { 'few.yaml': FEW });

test('a system has 300,000 events to refuse its scenario', async () => {
  let beats = 0;
  const systems = customGreeters(() => void beats++);
  const { result } = await withShell((shell) => loadSource('few.yaml', { set: ['duration=100h'] }, shell), {
    env,
    systems,
  });
  // A single greeter makes two events with each beat.
  expect([findSetupError(result), beats]).toEqual([null, 150_000]);
});
