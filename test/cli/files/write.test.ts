import fs, { mkdirSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { commitTempFile, createTempFile, writeAtomically, writeNew } from '../../../cli/files/write.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, messageOf, replace, writeFiles } from '../../support/cli/outside.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const draftOf = (name: string, number = 0) => at(`${name}.${process.pid}-${number}.part`);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

describe('a draft', () => {
  test('takes the next free number, and the mode of its file', () => {
    fs.chmodSync(at('old'), 0o600);
    expect([createTempFile(at('old')), createTempFile(at('old'))]).toEqual([draftOf('old', 0), draftOf('old', 1)]);
    expect(statSync(draftOf('old')).mode).toBe(statSync(at('old')).mode);
  });

  test.each([
    ['EACCES', 'old', null],
    ['EPERM', 'old', null],
    ['EROFS', 'old', null],
    ['EACCES', 'missing', 'error EACCES'],
    ['ENOSPC', 'old', 'error ENOSPC'],
  ])('that gets %s is the file %s itself, unless: %s', (code, name, message) => {
    replace(fs, 'openSync', () => failing(code));
    expect(messageOf(() => expect(createTempFile(at(name))).toBe(at(name)))).toBe(message);
  });

  test('is copied over a mount point, which cannot be replaced', () => {
    replace(fs, 'renameSync', () => failing('EBUSY'));
    writeAtomically(at('old'), 'new');
    commitTempFile(at('old'), at('old'));
    expect(contents()).toEqual({ old: 'new' });
  });

  test('is removed if it cannot be put in place', () => {
    replace(fs, 'renameSync', () => failing('EIO'));
    expect(() => writeAtomically(at('old'), 'new')).toThrow('error EIO');
    expect(contents()).toEqual({ old: 'old' });
  });

  test('that is the file itself stays after an error', () => {
    replace(fs, 'openSync', () => failing('EACCES'));
    replace(fs, 'writeFileSync', () => failing('ENOSPC'));
    expect(() => writeAtomically(at('old'), 'new')).toThrow('error ENOSPC');
    expect(readdirSync(folder)).toEqual(['old']);
  });
});

describe('a new file', () => {
  test('is written on a file system without links', () => {
    replace(fs, 'linkSync', () => failing('EPERM'));
    expect([writeNew(folder, 'a', '.txt', 'one'), writeNew(folder, 'a', '.txt', 'two')]).toEqual(['a.txt', 'a-2.txt']);
    expect(contents()).toEqual({ old: 'old', 'a.txt': 'one', 'a-2.txt': 'two' });
  });

  test('leaves its name to a process that has just taken it', () => {
    replace(fs, 'existsSync', () => () => false);
    expect(writeNew(folder, 'old', '', 'new')).toBe('old-2');
    expect(contents()).toEqual({ old: 'old', 'old-2': 'new' });
  });
});

test('a new file takes the next free name, unless its text is already there', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'ring.yaml'));
  const names = ['first', 'second', 'first', 'second'].map((text) => writeNew(folder, 'ring', '.yaml', text));
  expect(names).toEqual(['ring-2.yaml', 'ring-3.yaml', 'ring-2.yaml', 'ring-3.yaml']);
  expect(readdirSync(folder).sort()).toEqual(['ring-2.yaml', 'ring-3.yaml', 'ring.yaml']);
  expect(readFileSync(join(folder, 'ring-3.yaml'), 'utf8')).toBe('second');
});
