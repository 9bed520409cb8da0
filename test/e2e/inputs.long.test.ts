// An output never replaces a file that its command reads, even with --force.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();

const DELAYS = '0,10\n10,0\n';
const FILES = {
  'delays.csv': DELAYS,
  'results.csv': DELAYS,
  'data.yaml': 'system: chord\nnodes: 2\nduration: 1s\nnetwork: { matrix: { file: delays.csv } }\n',
  'clash.yaml': 'system: chord\nnodes: 2\nduration: 1s\nnetwork: { matrix: { file: results.csv } }\n',
  'own.yaml': 'system: own\nnodes: 1\nduration: 1s\n',
  'tsconfig.json': '{ "extends": "./base.json" }',
  'base.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
  'name.ts': "export const name = 'own';\n",
  'system.ts': `import { hosted } from 'peerscope/hosted';
    import { defineSystem } from 'peerscope/protocol';
    import { name } from '@/name.ts';
    export const own = defineSystem({ name, roles: { node: hosted(new URL('./node.mjs', import.meta.url)) } });`,
  'node.mjs': "export { start as default } from './start.mjs';\n",
  'start.mjs': 'export function start() {}\n',
};
writeFiles(folder, FILES);

test.each([
  ['a data file', 'data.yaml --requests delays.csv', 'delays.csv'],
  ['a data file of a later scenario', 'data.yaml clash.yaml --junit results.csv', 'results.csv'],
  ['a data file of a study', 'study clash.yaml --vary nodes=2,3 --measure members --out .', 'results.csv'],
  ['the module of a system', 'own.yaml --systems system.ts --trace system.ts', 'system.ts'],
  ['what that module imports', 'own.yaml --systems system.ts --record name.ts', 'name.ts'],
  ['the aliases of its imports', 'own.yaml --systems system.ts --trace tsconfig.json', 'tsconfig.json'],
  ['what their file extends', 'own.yaml --systems system.ts --trace base.json', 'base.json'],
  ['what hosted code imports', 'own.yaml --systems system.ts --trace start.mjs', 'start.mjs'],
])('%s stays as it is', async (_, line, file) => {
  const { code, out, err } = await simProcess([...line.split(' '), '--force'], undefined, '', folder);
  expect(readFileSync(join(folder, file), 'utf8')).toBe(FILES[file]);
  expect(out + err).toContain('is an input of this command');
  expect(code).toBe(2);
});
