import { expect, test } from 'vitest';
import { search } from '../../../../../lib/index.ts';
import { copies } from '../../../../support/systems/copies.ts';

test.each([
  ['finds', {}, 'failed'],
  ['of regular writes has no burst, and misses', { workload: [{ write: { every: '5s', until: '20s' } }] }, 'passed'],
])('a search %s a race that the next write would repair', async (_, parts, result) => {
  const workload = [{ write: { rate: '0.2/s', until: '20s' } }];
  const scenario = { nodes: 3, workload, expect: [{ converged: 'stable within 5s of quiescence' }], ...parts };
  expect(await search(copies, scenario, { runs: 15 })).toMatchObject({ result });
});
