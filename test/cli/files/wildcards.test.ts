import { expect, test } from 'vitest';
import { expandWildcards } from '../../../cli/files/wildcards.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();
const names = ['b.yaml', 'a.yaml', 'a+yaml', '.hidden.yaml', 'what?', 'whats', 'one/x.yaml', 'two/x.yaml', 'two/y.txt'];
writeFiles(folder, Object.fromEntries(names.map((name) => [name, ''])));

test.each([
  ['*.yaml', ['a.yaml', 'b.yaml']],
  ['?.yaml', ['a.yaml', 'b.yaml']],
  ['.*', ['.hidden.yaml']],
  ['two/*', ['two/x.yaml', 'two/y.txt']],
  ['*/y.txt', ['two/y.txt']],
  ['*/*.yaml', ['one/x.yaml', 'two/x.yaml']],
  [`${folder}/a.*`, [`${folder}/a.yaml`]],
])('%s names %j', (pattern, expected) => {
  expect(expandWildcards(pattern, { INIT_CWD: folder, PEERSCOPE_COMMAND: './peerscope' })).toEqual(expected);
});

test.each([
  ['a name without a wildcard', 'chord-churn'],
  ['a pattern without a match', 'none/*.yaml'],
  ['the name of an existing file', 'what?'],
])('%s stays as it is', (_, pattern) => {
  expect(expandWildcards(pattern, { INIT_CWD: folder, PEERSCOPE_COMMAND: './peerscope' })).toEqual([pattern]);
});
