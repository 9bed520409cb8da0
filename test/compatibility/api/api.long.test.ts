/** Each member that a program could reach through the types of a release is still declared. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { writeTypes } from '../../../scripts/package-types.mjs';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { LAST_RELEASE } from '../../support/releases.ts';
import { listRemoved, readTypeGraph, type TypeGraph } from './type-graph.ts';

const root = join(import.meta.dirname, '../../..');
const STORED = join(import.meta.dirname, 'testdata');
const fileOf = (version: string) => join(STORED, `${version}.json.gz`);
const versions = readdirSync(STORED).map((file) => basename(file, '.json.gz'));
const folder = realpathSync(temporaryFolder());
let graph: TypeGraph;

beforeAll(() => {
  cpSync(join(root, 'package.json'), join(folder, 'package.json'));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  writeTypes(root, join(folder, 'build/types'));
  graph = readTypeGraph(folder);
  if (process.env.PEERSCOPE_STORE_API) writeFileSync(fileOf(packageJson.version), gzipSync(JSON.stringify(graph)));
});

test.each(versions)('each member of the types of version %s is still declared', (version) => {
  expect(listRemoved(JSON.parse(gunzipSync(readFileSync(fileOf(version)))), graph)).toEqual([]);
});

test('the types of the last release are stored', () => {
  expect(existsSync(fileOf(LAST_RELEASE)), 'run this file at that release, with PEERSCOPE_STORE_API=1').toBe(true);
});

test('the declarations have no internal member, and compile without them', () => {
  const types = join(folder, 'build/types');
  const files = readdirSync(types, { recursive: true }).filter((file) => file.endsWith('.d.ts'));
  expect(files.filter((file) => readFileSync(join(types, file), 'utf8').includes('@internal'))).toEqual([]);
  const args = [join(root, 'node_modules/typescript/bin/tsc'), '--noEmit', '-p', folder];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' });
});
