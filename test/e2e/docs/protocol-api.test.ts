import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as exported from '../../../lib/protocol.ts';
import { entriesOf, pageOf } from '../../../scripts/reference/protocol-api.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const entries = entriesOf('lib/protocol.ts');
const folder = temporaryFolder();

test('each export has a sentence', () => {
  const without = entries.filter(({ sentence }) => sentence === '').map(({ name }) => name);
  expect(without, 'write a comment /** … */ right above each of these').toEqual([]);
});

test('the list has each function and constant that is exported', () => {
  const listed = entries.filter(({ isType }) => !isType).map(({ name }) => name);
  const internal = ['findFailing', 'listFailing'];
  expect([...listed, ...internal].toSorted()).toEqual(Object.keys(exported).toSorted());
});

test('the page is as the comments say', () =>
  expect(pageOf(entries)).toMatchFileSnapshot('../../../docs/reference/protocol-api.md'));

test('a missing comment is noticed, however the name is exported', () => {
  writeFileSync(join(folder, 'all.ts'), "export {\n  type B,\n  a as c,\n  d,\n} from './some.ts';\n");
  writeFileSync(
    join(folder, 'some.ts'),
    '/** One, as in `a. b`. Two. */\nexport const a = 1;\nexport type B = 2;\n/** @throws Error */\nexport function d() {}\n',
  );
  expect(entriesOf(join(folder, 'all.ts')).map(({ name, sentence }) => [name, sentence])).toEqual([
    ['c', 'One, as in `a. b`.'],
    ['d', ''],
    ['B', ''],
  ]);
});
