/** The two examples of connections, and what the manual says of them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import '../../../docs/examples/plumtree/plumtree.test.ts';
import '../../../docs/examples/snapshot/snapshot.test.ts';
import { plumtree } from '../../../docs/examples/plumtree/system.ts';
import { snapshot } from '../../../docs/examples/snapshot/snapshot.ts';
import { sim } from '../../support/cli/fake-shell.ts';

const systems = new Map([plumtree, snapshot].map((system) => [system.name, system]));
const EXAMPLES = join(import.meta.dirname, '../../../docs/examples');

test.each([
  ['run', 'snapshot', 'ordered', 0],
  ['run', 'snapshot', 'datagrams', 1],
  ['check', 'check', 'ordered', 0],
  ['check', 'check', 'datagrams', 1],
])('%s of %s.yaml with the variant %s has the exit code %i', async (command, file, variant, expected) => {
  const args = [command, join(EXAMPLES, `snapshot/${file}.yaml`), '--set', `variant=${variant}`];
  const { code, out } = await sim(args, { systems });
  expect([code, /the snapshot has \d+, but there are/.test(out)]).toEqual([expected, expected === 1]);
});

test('Plumtree meets the expectations of its scenario', async () => {
  const { code } = await sim([join(EXAMPLES, 'plumtree/plumtree.yaml')], { systems });
  expect(code).toBe(0);
});

test('nodes that join later do not lower the reliability of earlier broadcasts', async () => {
  const set = ['--set', 'faults={ at: 50s, join: 8 }', '--set', 'expect={ reliability: 100% }'];
  const { code } = await sim([join(EXAMPLES, 'plumtree/plumtree.yaml'), ...set], { systems });
  expect(code).toBe(0);
});

test('the guide quotes the example of two layers', () => {
  const [, section] = /## Stack two protocols(.*?)\n## /s.exec(readFileSync('docs/how-to/write-a-protocol.md', 'utf8'));
  const sources = ['peer', 'plumtree'].map((file) => readFileSync(`docs/examples/plumtree/${file}.ts`, 'utf8')).join();
  const blocks = [...section.matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code);
  expect(blocks.map((code) => sources.includes(code))).toEqual([true, true]);
});
