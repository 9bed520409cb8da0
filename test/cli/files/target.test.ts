import fs, { mkdirSync, readdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { parseDescriptor, resolveTarget } from '../../../cli/files/target.ts';
import { writeTo } from '../../../cli/files/write.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { needs } from '../../support/needs.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);

test('an output may be an open file', () => {
  needs('a POSIX system');
  const paths = ['/dev/stdout', '/dev/stderr', '/dev/fd/12', '/dev/null', '/dev/fd/x'];
  expect(paths.map(parseDescriptor)).toEqual([1, 2, 12, null, null]);
  const descriptor = fs.openSync(at('old'), 'a');
  const path = `/dev/fd/${descriptor}`;
  expect(resolveTarget(path, {})).toMatchObject({ path, file: path, holds: 'other' });
  writeTo(resolveTarget(path, {}), ' and new');
  fs.closeSync(descriptor);
  expect(readdirSync(folder)).toEqual(['old']);
  expect(readFileSync(at('old'), 'utf8')).toBe('old and new');
});

test('an output is where its links lead', () => {
  needs('symbolic links');
  mkdirSync(at('real'));
  symlinkSync('real', at('link'));
  symlinkSync('link/new', at('loose'));
  symlinkSync('circle', at('circle'));
  const places = ['old', 'link', 'link/new', 'loose', 'circle', 'old/below'].map((name) => resolveTarget(at(name), {}));
  expect(places.map(({ file, holds }) => [file, holds])).toEqual([
    [at('old'), 'file'],
    [at('real'), 'other'],
    [at('real/new'), 'nothing'],
    [at('real/new'), 'nothing'],
    [at('circle'), 'nothing'],
    [at('old/below'), 'nothing'],
  ]);
});
