import { describe, expect, test } from 'vitest';
import { arbiter } from '../../../../protocols/news/database/arbiter.ts';
import type { Configuration, Message } from '../../../../protocols/news/messages.ts';
import type { ArbiterTypes } from '../../../../protocols/news/types.ts';
import { configOf, MachineHarness } from '../../../support/protocols/news/harness.ts';
import { config, OTHER, SELF } from './fixture.ts';

const PRIMARY = 0;
const STANDBY = 1;
const ARBITER = 2;
const pairConfig = configOf('hardened', { users: 2, areas: 2, standby: true });

describe('the arbiter', () => {
  const change = (expectedEpoch: number, primaryTo: number, inSync: readonly number[]): Message => ({
    kind: 'changeConfiguration',
    expectedEpoch,
    primary: primaryTo,
    inSync,
  });

  test('changes the configuration for the first request with the present epoch, and only for databases in sync', () => {
    const one = new MachineHarness<ArbiterTypes>(
      arbiter,
      { role: 'arbiter', databases: [PRIMARY, STANDBY] },
      pairConfig,
      ARBITER,
    );
    expect(one.request(STANDBY, 1, change(0, STANDBY, [STANDBY]))).toEqual([
      'save',
      'reply 1: granted: epoch 1, primary process 1, in sync process 1',
    ]);
    expect(one.request(PRIMARY, 2, change(0, PRIMARY, [PRIMARY]))).toEqual([
      'reply 2: epoch 1, primary process 1, in sync process 1',
    ]);
    expect(one.request(PRIMARY, 3, change(1, PRIMARY, [PRIMARY]))).toEqual([
      'reply 3: epoch 1, primary process 1, in sync process 1',
    ]);
    one.restart();
    expect((one.state as { configuration: Configuration }).configuration.epoch).toBe(1);
  });
});

test('the arbiter does not make a database primary that is not in sync', () => {
  const harness = new MachineHarness<ArbiterTypes>(arbiter, { role: 'arbiter', databases: [SELF, OTHER] }, config);
  const change = (expectedEpoch: number, primary: number) =>
    harness.request(SELF, 7, { kind: 'changeConfiguration', expectedEpoch, primary, inSync: [primary] });
  expect(change(0, SELF)).toHaveLength(2);
  const { state } = harness;
  expect(change(1, OTHER)).toHaveLength(1);
  expect(harness.state).toBe(state);
});
