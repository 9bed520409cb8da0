import os from 'node:os';
import { expect, test } from 'vitest';
import { threadCount, withPool } from '../../../cli/cores/pool.ts';
import { type Shell, withSignalHandler } from '../../../cli/shell/shell.ts';
import { replace } from '../../support/cli/outside.ts';

test('a signal closes a pool at once, and the command stops listening after its work', async () => {
  const steps: string[] = [];
  let send = (_: 'SIGTERM') => {};
  const onSignal: Shell['onSignal'] = (handler) => {
    send = handler;
    return () => steps.push('stops listening');
  };
  const pool = { close: async () => void steps.push('closes') };
  const signal = await withPool(pool, { onSignal } as Shell, async (goesOn) => {
    send('SIGTERM');
    steps.push(`goes on: ${goesOn()}`);
  });
  expect(signal).toBe('SIGTERM');
  expect(steps).toEqual(['closes', 'goes on: false', 'stops listening', 'closes']);
  expect(await withSignalHandler({ onSignal } as Shell, async () => {})).toBeNull();
});

test('there is a thread for each core, unless the user says otherwise', () => {
  replace(os, 'availableParallelism', () => () => 48);
  expect([threadCount(), threadCount('1')]).toEqual([48, 1]);
});
