/** The lab from the packed file, as its page has it: the start, the solution, and the usual mistakes. */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';
import { Reader } from './reader.ts';
import { packInto } from './user.ts';

const page = readFileSync(join(root, 'docs/tutorials/chord-lab.md'), 'utf8');
const [start, rest] = page.replaceAll('./peerscope ', 'npx peerscope ').split('## The solution');
const [, solution] = /^```ts rules\.ts\n(.*?)^```/ms.exec(rest);
const mistakes = Array.from(rest.matchAll(/^\| (.+?) \| `(.+?)` \| `(.+?)` \| `(.+?)` \|$/gm), ([, ...cells]) =>
  cells.map((cell) => cell.replaceAll('\\|', '|')),
);

const folder = temporaryFolder();
const reader = new Reader(folder);

beforeAll(async () => {
  await packInto(folder);
  const devDependencies = { peerscope: `file:peerscope-${packageJson.version}.tgz` };
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ devDependencies }));
  reader.type('npm install');
  for (const lent of [...Object.keys(packageJson.dependencies), '@types'])
    symlinkSync(join(root, 'node_modules', lent), join(folder, 'node_modules', lent), 'junction');
  // The page quotes a part of a line.
  reader.follow(start.replace(/^```text\n.*?^```/ms, ''));
});

test('at first, each test says which function to write', () => {
  expect(reader.printed).toContain(/^```text\n(.*)/m.exec(start)[1]);
  expect(reader.printed).toContain('Write acceptsPredecessor in rules.ts.');
  expect(reader.printed).toMatch(/Tests +2 failed/);
});

test('the solution passes both tests without a warning, the scenario, and the type check', () => {
  reader.follow(rest.replace('npm start\n', ''));
  expect(reader.printed).toMatch(/Tests +2 passed/);
  expect(reader.printed).not.toContain('Warning');
  reader.type('npm start');
  expect(reader.printed).toContain('All 2 expectations hold');
  reader.type(`node "${join(root, 'node_modules/typescript/bin/tsc')}"`);
});

function testRules(rules: string, fails: boolean): string {
  writeFileSync(join(reader.folder, 'rules.ts'), rules);
  reader.type('npm test', fails);
  return reader.printed;
}

test('a solution with modular distances passes too', () => {
  const rules = `const steps = (from, to, size) => (to - from + size) % size || size;
export const successorOwns = (n, successor, key, size) => steps(n, key, size) <= steps(n, successor, size);
export const acceptsPredecessor = (n, old, other, size) => old === null || steps(other, n, size) <= steps(old, n, size);`;
  expect(testRules(rules, false)).toMatch(/Tests +2 passed/);
});

test('the page lists three mistakes', () => {
  expect(mistakes).toHaveLength(3);
});

test.each(mistakes)('the tests catch %s', (_, right, wrong, message) => {
  expect(solution).toContain(right);
  expect(testRules(solution.replace(right, wrong), true)).toContain(message);
  expect(reader.printed).toMatch(/^Bug: (successorOwns|acceptsPredecessor)\([\d, ]+\) returned (true|false)/m);
  expect(reader.printed).not.toContain('system.ts:');
});
