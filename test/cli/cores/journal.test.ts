import { constants } from 'node:buffer';
import fs, { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { Journal, readJournal } from '../../../cli/cores/journal.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { messageOf, writeFiles } from '../../support/cli/outside.ts';
import { isFull } from '../../support/long.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);
const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));

test('a journal without one whole line is empty, and says where it cannot be written', () => {
  const journal = new Journal<number>(at('old'), {});
  expect(contents()).toEqual({ old: '' });
  expect([...readJournal(at('old'), {})]).toEqual([]);
  fs.rmSync(folder, { recursive: true });
  const message = `${at('old')}: it cannot be written: there is no such file`;
  expect([messageOf(() => journal.append(1)), messageOf(() => journal.write([1]))]).toEqual([message, message]);
});

test('long lines keep their letters, and a long torn line is dropped', () => {
  const lines = ['€'.repeat(800_000), 'short'];
  new Journal(at('old'), {}).write(lines);
  fs.appendFileSync(at('old'), `"${lines[0]}`);
  new Journal(at('old'), {}).append('last');
  expect([...readJournal(at('old'), {})]).toEqual([...lines, 'last']);
});

test('a journal that PowerShell has joined is read', () => {
  fs.writeFileSync(at('old'), '\ufeff"año"\r\n2\r\n', 'utf16le');
  expect([...readJournal(at('old'), {})]).toEqual(['año', 2]);
});

test.runIf(isFull)('a journal may be longer than the longest string', () => {
  const lines = new Array(Math.ceil(constants.MAX_STRING_LENGTH / 10_000)).fill('x'.repeat(10_000));
  new Journal(at('old'), {}).write(lines);
  expect(Array.from(readJournal(at('old'), {}), (line) => line === lines[0])).toEqual(lines.map(() => true));
});
