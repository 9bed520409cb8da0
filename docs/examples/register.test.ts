import { eachLive } from 'peerscope/protocol';
import { fuzz, simulate } from 'peerscope/test';
import { expect, test } from 'vitest';
import { register } from './register.ts';

test('a read returns what another replica has written', () => {
  const run = simulate(register, {
    nodes: 3,
    script: [
      { at: '1s', write: { node: 'replica-0', value: 7 } },
      { at: '2s', read: { node: 'replica-1' } },
    ],
  }).finish();
  expect(run.operations[1]?.outcome).toEqual({ kind: 'value', value: 7 });
  expect(run.node('replica-2').state.stored.value).toBe(7);
});

fuzz('clients see one register', register, {
  nodes: [2, 6],
  duration: '10s',
  loss: '5%',
  faults: ['crash', 'restart', 'partition'],
  operations: { read: '5/s', write: '2/s' },
  always: ['linearizable'],
});

fuzz('a replica has only values that clients wrote', register, {
  nodes: [2, 6],
  runs: 20,
  duration: '5s',
  operations: { write: '5/s' },
  always: {
    'no invented value': (world) => {
      const writes = [...world.ended(), ...world.pending()];
      const values = writes.map(({ operation }) => (operation.kind === 'write' ? operation.value : 0));
      return eachLive(world, ({ state: { stored } }) =>
        [0, ...values].includes(stored.value) ? null : `has ${stored.value}`,
      );
    },
  },
});
