/** A study of a user's module whose files change. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../../support/cli/as-process.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();
const withRule = (body: string) => `
  import { appendFileSync, readFileSync } from 'node:fs';
  import { modify } from 'peerscope';
  import { chord } from 'peerscope/systems';

  const file = (name) => new URL(name, import.meta.url);
  const data = readFileSync(file('data.txt'), 'utf8');
  export const own = modify(chord, { name: 'own', rules: { closestPrecedingNode(state, target, ctx, original) {
    ${body}
    return original(state, target, ctx);
  } } });`;
writeFiles(folder, {
  'package.json': '{ "type": "module" }',
  'data.txt': 'fingers',
  'reads.js': withRule("if (data === 'successors') return state.successors[0];"),
  'crashes.js': withRule(`if (data !== 'crashed') {
    appendFileSync(file('crashes.js'), 'export {};');
    appendFileSync(file('data.txt'), 'crashed');
    process.exit(1);
  }`),
  'ring.yaml': '{ system: own, nodes: 12, duration: 3s, config: { successors: 1 }, workload: { lookup: 9/s } }',
});

const study = (options: string) =>
  simProcess(`study ring.yaml --repeat 2 --workers 1 --json ${options}`.split(' '), undefined, '', folder);

test('stored runs count until a data file of the module changes, and then stay in the journal', async () => {
  await study('--systems reads.js --out used --shard 1/1');
  expect((await study('--systems reads.js --out used')).err).toContain('all in the journal already');
  writeFiles(folder, { 'data.txt': 'successors' });
  const again = await study('--systems reads.js --out used');
  expect(again.err).toContain('all runs are made again');
  expect(again.out).toBe((await study('--systems reads.js --out new')).out);
  expect(readFileSync(join(folder, 'used/journal.ndjson'), 'utf8').match(/\n/g)).toHaveLength(4);
});

test('a thread that replaces a crashed one gives no result for edited code', async () => {
  writeFiles(folder, { 'data.txt': '' });
  const { code, out } = await study('--systems crashes.js --out crashed');
  expect(out).toContain('the code has changed');
  expect(code).toBe(4);
});
