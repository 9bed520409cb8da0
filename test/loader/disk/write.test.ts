import fs, { mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { ANY_VERSION, readVersion, writeAll, writeNew, writePart, writeWhole } from '../../../loader/disk/write.mjs';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace, writeFiles } from '../../support/cli/outside.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const partOf = (name: string, number = 0) => at(`${name}.${process.pid}-${number}.part`);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

describe('a part file', () => {
  test('takes the next free number, and the mode of its file', () => {
    fs.chmodSync(at('old'), 0o400);
    expect([writePart(at('old'), ''), writePart(at('old'), '')]).toEqual([partOf('old', 0), partOf('old', 1)]);
    expect(statSync(partOf('old')).mode).toBe(statSync(at('old')).mode);
  });

  test.each([
    ['writeFileSync', 'ENOSPC'],
    ['renameSync', 'EIO'],
  ] as const)('is removed if %s fails', (call, code) => {
    replace(fs, call, () => failing(code));
    expect(() => writeWhole(at('old'), 'new', ANY_VERSION)).toThrow(`error ${code}`);
    expect(contents()).toEqual({ old: 'old' });
  });
});

describe('a write', () => {
  test.each([
    ['is as it was', () => {}],
    ['was read', () => readFileSync(at('old'))],
    ['has other permissions', () => fs.chmodSync(at('old'), 0o600)],
    ['was deleted', () => rmSync(at('old'))],
  ])('replaces the agreed file, which %s', (_, act) => {
    const version = readVersion(at('old'));
    act();
    writeWhole(at('old'), ['n', 'ew'], version);
    expect(contents()).toEqual({ old: 'new' });
  });

  test.each([
    ['was edited', 'old', 'edited'],
    ['has appeared', 'other', 'mine'],
  ])('leaves a file that %s meanwhile', (_, name, text) => {
    const version = readVersion(at(name));
    writeFileSync(at(name), text);
    expect(() => writeWhole(at(name), 'new', version)).toThrow(`${name} was created or changed while the command ran`);
    expect(contents()).toEqual({ old: 'old', [name]: text });
  });

  test('leaves a file that appears in the last moment', () => {
    replace(fs, 'linkSync', (real) => (from: string, to: string) => {
      writeFileSync(to, 'mine');
      real(from, to);
    });
    expect(() => writeWhole(at('other'), 'new')).toThrow('created or changed');
    expect(contents()).toEqual({ old: 'old', other: 'mine' });
  });
});

test('several files are written with their folders, or none is', () => {
  const files = ['a/b/c', 'a/d', 'old'].map((name) => ({ file: at(name), content: name, replaces: null }));
  expect(() => writeAll(files)).toThrow('old was created or changed');
  expect(contents()).toEqual({ old: 'old' });
  writeAll(files.slice(0, 2));
  expect(['a/b/c', 'a/d'].map((name) => readFileSync(at(name), 'utf8'))).toEqual(['a/b/c', 'a/d']);
});

describe('a new file', () => {
  test('is written on a file system without links', () => {
    replace(fs, 'linkSync', () => failing('EPERM'));
    expect([writeNew(folder, 'a', '.txt', 'one'), writeNew(folder, 'a', '.txt', 'two')]).toEqual(['a.txt', 'a-2.txt']);
    expect(contents()).toEqual({ old: 'old', 'a.txt': 'one', 'a-2.txt': 'two' });
  });

  test('takes the next free name, unless its text is already there', () => {
    mkdirSync(at('ring.yaml'));
    const names = ['first', 'second', 'first', 'second'].map((text) => writeNew(folder, 'ring', '.yaml', text));
    expect(names).toEqual(['ring-2.yaml', 'ring-3.yaml', 'ring-2.yaml', 'ring-3.yaml']);
    expect(readdirSync(folder).sort()).toEqual(['old', 'ring-2.yaml', 'ring-3.yaml', 'ring.yaml']);
    expect(readFileSync(at('ring-3.yaml'), 'utf8')).toBe('second');
  });
});
