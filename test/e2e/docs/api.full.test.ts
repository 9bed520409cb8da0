import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { writeReference } from '../../../scripts/package-reference.mjs';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const modules = JSON.stringify(packageJson.exports).match(/\w+(?=\.d\.ts)/g) ?? [];
const pageOf = (name: string) => readFileSync(join(folder, `api/${name}.md`), 'utf8');

beforeAll(() => {
  execFileSync('npx', ['tsc', '-p', 'lib', '--outDir', join(folder, 'types'), '--incremental', 'false']);
  writeReference(join(folder, 'types'), join(folder, 'api'));
});

test.each(modules)('the reference of %s has everything that the module exports', async (name) => {
  const described = new Set([...pageOf(name).matchAll(/^## (\w+)/gm)].map(([, heading]) => heading));
  // `z` has its own documentation, and the others are internal.
  const omitted = ['z', 'findFailing', 'listFailing'];
  const exported = Object.keys(await import(`../../../lib/${name}.ts`)).filter((each) => !omitted.includes(each));
  expect(exported.filter((each) => !described.has(each))).toEqual([]);
});

test('a type has its comment and all its fields', () => {
  expect(pageOf('protocol')).toMatch(
    /## SceneCurve\n\n`+ts\n\/\*\* A count that grows[^#]*readonly endUs: number;\n}\n`+\n/,
  );
});

test('a union has all its members, also if they have comments', () => {
  expect(/^export type FailureReason =[^#]*/m.exec(pageOf('protocol'))?.[0]).toMatch(/'refused'[^#]*'reset';/);
});
