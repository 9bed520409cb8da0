import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const env = { INIT_CWD: temporaryFolder() };
const SCENARIO = `system: chord
duration: 5s
nodes: 4
network: { latency: 5ms, loss: 1% }
workload: { lookup: { rate: 2/s } }
hunt: { nodes: [3, 5], until: 2s, faults: [{ crash: any }], vary: { config.successors: [2, 3] } }
`;

async function listRuns(out: string, ...overrides: readonly string[]) {
  const options = overrides.flatMap((override) => ['--set', override]);
  await sim(['hunt', 'ring.yaml', '--seeds', '6', '--workers', '1', '--out', out, ...options], { env, systems });
  return readFileSync(join(env.INIT_CWD, out, 'journal.ndjson'), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .sort();
}

test('a hunt makes the same runs if --set only repeats values that the scenario already has', async () => {
  writeFiles(env.INIT_CWD, { 'ring.yaml': SCENARIO });
  const written = await listRuns('written');
  expect(written).toHaveLength(6);
  const same = ['nodes=4', 'network.loss=1%', 'workload.0.lookup.rate=2/s', 'hunt.until=2s', 'hunt.nodes=[3, 5]'];
  expect(await listRuns('repeated', ...same)).toEqual(written);
});
