/** Files that a command writes without replacing what the user has. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeNew } from '../../cli/files/write.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';

test('a new file takes the next free name, unless its text is already there', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'ring.yaml'));
  const names = ['first', 'second', 'first', 'second'].map((text) => writeNew(folder, 'ring', '.yaml', text));
  expect(names).toEqual(['ring-2.yaml', 'ring-3.yaml', 'ring-2.yaml', 'ring-3.yaml']);
  expect(readdirSync(folder).sort()).toEqual(['ring-2.yaml', 'ring-3.yaml', 'ring.yaml']);
  expect(readFileSync(join(folder, 'ring-3.yaml'), 'utf8')).toBe('second');
});
