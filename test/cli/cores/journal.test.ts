import fs, { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { Journal, readJournal } from '../../../cli/cores/journal.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { messageOf, writeFiles } from '../../support/cli/outside.ts';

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
