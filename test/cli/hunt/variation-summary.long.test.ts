/** What a hunt says that it tried, and how to try more. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { command } from '../../support/cli/commands.ts';

const folder = mkdtempSync(join(tmpdir(), 'peerscope-'));
afterAll(() => rmSync(folder, { recursive: true }));

let hunts = 0;
const hunt = (file: string, ...options: string[]) =>
  command([
    'hunt',
    file,
    '--seeds',
    '2',
    '--workers',
    '1',
    '--quiet',
    '--out',
    join(folder, `out-${hunts++}`),
    ...options,
  ]);

function written(text: string): string {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, text);
  return file;
}

const CALM = 'system: chord\nduration: 20s\nnodes: 8\nworkload: { lookup: { rate: 1/s } }\n';

test('without faults it says so, and how to add some', async () => {
  const { code, out } = await hunt('chord-ring');
  expect(code).toBe(0);
  expect(out.replace(/[\d,]+ events/, '… events')).toBe(`chord-ring: 2 seeds, … events
  No run failed.
  The seeds differed in: random draws, latency (2ms to 20ms), workload (lookup).
  No faults were among them. To add some, write in the scenario:
    hunt:
      faults:
        - { up to: 3, crash: { nodes: any, restart: after 10s, guard: true } }
        - { up to: 2, isolate: { nodes: any, for: 10s } }
`);
});

test('if nothing could fail, it says that too', async () => {
  const { code, out } = await hunt(written(`${CALM}expect: { ideal ring: sometimes }\nhunt: { nodes: [ 4, 8 ] }`));
  expect(code).toBe(0);
  expect(out.replace(/\s+/g, ' ')).toContain(
    'Only a broken rule could make a run fail: no expected property could become false. ' +
      'Expect one, such as `at least one ring: always`. No faults were among them. To add some, write under `hunt:`:',
  );
});

test('with --json the same facts are data', async () => {
  const vary = '{ config.successors: [ 2, 3 ] }';
  const text = `${CALM}network: { loss: 2% }\nfaults: { at: 1s, crash: any }\nhunt: { nodes: [ 4, 8 ], vary: ${vary} }`;
  const { out } = await hunt(written(text), '--json');
  expect(JSON.parse(out)).toMatchObject({
    couldFail: 2,
    gaveUp: 0,
    periodic: 0,
    varied: {
      nodes: [4, 8],
      participants: false,
      latency: ['5ms', '50ms'],
      loss: 0.02,
      duplicate: 0,
      workload: ['lookup'],
      settings: { 'config.successors': [2, 3] },
      churn: false,
      faults: ['crash'],
    },
  });
});
