import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { sim } from '../../../support/cli/fake-shell.ts';

test('a leaver is not called a newcomer, and its cause is found far into a run', async () => {
  const { out } = await sim(['why', 'chord-churn', '1586', '--seconds', '1000'], { systems });
  expect(out).toContain('n64 was leaving, but not gone yet, and n72 already named the peer behind it.');
  expect(out).toContain('Without "n64 leaves" at 4m13.3s, the answer would have been right.');
});
