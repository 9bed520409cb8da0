import { join } from 'node:path';
import { expect, test } from 'vitest';
import '../../../docs/examples/chain/chain.test.ts';
import { chain } from '../../../docs/examples/chain/system.ts';
import { findFuzzFailure } from '../../lib/test/fuzz-message.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

const folder = temporaryFolder();

test('without leases, fuzz finds a stale read', async () => {
  const options = {
    variant: 'paper',
    participants: { master: { role: 'master' }, s: { role: 'server', count: [2, 5] }, c: { role: 'client', count: 3 } },
    loss: '5%',
    faults: ['crash', 'restart', 'pause', 'partition', 'isolate'],
    operations: { read: '3/s', write: '2/s' },
    always: ['linearizable'],
    runs: 40,
  };
  const message = await findFuzzFailure(chain, options, folder);
  expect(message).toMatch(/^linearizable: no order explains.*\n.*write.*\n(.*\n)?.*read/);
  expect(message).toContain('With traits.leases=true, this violation does not occur');
});

test.each([
  ['why', []],
  ['why', ['linearizable']],
  ['shrink', ['--out', `${folder}/small.yaml`]],
])('%s %j lists the operations of the violation once', async (command, more) => {
  const file = join(root, 'docs/examples/chain/chain.yaml');
  const { out } = await sim([command, file, '--set', 'variant=paper', ...more], {
    systems: new Map([['chain', chain]]),
  });
  expect(out.match(/s … [\d.]+s +ana: write \{"key":0,"value":2\} → done/g)).toHaveLength(1);
  expect(out.match(/s … [\d.]+s +bea: read/g)).toHaveLength(1);
});
