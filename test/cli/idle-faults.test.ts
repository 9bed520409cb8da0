/** The last line of a report, if the faults changed nothing. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { sim } from '../support/cli/fake-shell.ts';

const folder = mkdtempSync(join(tmpdir(), 'peerscope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const RESTART = '{ at: 5s, restart: n1 }';

test.each([
  [[RESTART], 'The expectation holds. But the fault changed nothing.'],
  [[RESTART, '{ at: 6s, resume: n2 }'], 'The expectation holds. But none of the 2 faults changed anything.'],
  [[RESTART, '{ at: 6s, pause: { nodes: n2, for: 1s } }'], 'The expectation holds.'],
])('%j', async (faults, last) => {
  const file = join(folder, 'idle.yaml');
  const head = 'system: chord\nduration: 20s\nnodes: 8\nexpect: { at least one ring: always }\n';
  writeFileSync(file, `${head}faults: [ ${faults.join(', ')} ]\n`);
  const { code, out } = await sim([file, '--no-tui'], { systems });
  expect([code, out.trimEnd().split('\n').at(-1)]).toEqual([0, last]);
});
