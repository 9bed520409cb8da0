import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { writeReference } from '../../../scripts/package-reference.mjs';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const modules = readdirSync('lib').flatMap((file) => /^(\w+)\.ts$/.exec(file)?.[1] ?? []);
const pageOf = (name: string) => readFileSync(join(folder, `api/${name}.md`), 'utf8');

beforeAll(() => {
  execFileSync('npx', ['tsc', '-p', 'lib', '--outDir', join(folder, 'types'), '--incremental', 'false']);
  writeReference(join(folder, 'types'), join(folder, 'api'));
});

test.each(modules)('the reference of %s has everything that the module exports', async (name) => {
  const described = new Set([...pageOf(name).matchAll(/^## (\w+)/gm)].map(([, heading]) => heading));
  // `z` has its own documentation.
  const exported = Object.keys(await import(`../../../lib/${name}.ts`)).filter((each) => each !== 'z');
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
