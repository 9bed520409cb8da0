import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { adaptToPackage } from '../../../cli/new/pack.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();

test.each([
  ['[manual](docs/a.md#part) ![ring](docs/a.md)', '[manual](build/docs/a.md#part) ![ring](build/docs/a.md)'],
  ['[a](#b) [c](CHANGELOG.md) [d](https://example.org/docs/a.md)', null],
])('the links of %j work in the package, also if it is packed again', (written, expected) => {
  mkdirSync(join(folder, 'build/docs'), { recursive: true });
  for (const name of ['README.md', 'CHANGELOG.md', 'build/docs/a.md']) writeFileSync(join(folder, name), written);
  writeFileSync(join(folder, 'package.json'), '{ "name": "peerscope", "scripts": {} }');
  adaptToPackage(folder);
  adaptToPackage(folder);
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  expect([read('README.md'), read('CHANGELOG.md')]).toEqual([expected ?? written, expected ?? written]);
  expect(JSON.parse(read('package.json'))).toEqual({ name: 'peerscope' });
});
