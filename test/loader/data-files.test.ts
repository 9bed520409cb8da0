import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { listDataFiles, withDataFiles } from '../../loader/data-files.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { needs } from '../support/needs.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder };
const onMatrix = (file: string) => ({ system: 'greeters', nodes: 2, duration: '1s', network: { matrix: { file } } });

writeFiles(folder, {
  'delays.txt': '0 1\n1 0\n',
  'in/m.csv': '0,1\n1,0\n',
  'in/t.csv': 'a,0,1\n',
  'in/inside.yaml': JSON.stringify(onMatrix('../in/m.csv')),
  'in/above.yaml': JSON.stringify(onMatrix('../delays.txt'), null, 2),
  'in/linked.yaml': JSON.stringify(onMatrix('link.txt')),
});

test.each([
  ['network: { matrix: { file: a.csv } }', ['a.csv']],
  ['network: { matrix: { unit: ms } }', []],
  ['config: { topology: ring }', []],
  ['config: { topology: { file: g.txt } }', ['g.txt']],
  ['churn: [null, { joins: 1/s }, { trace: t.csv }]', ['t.csv']],
  ['network: { matrix: a.csv }\ndata: {}', []],
  ['network: { matrix: [', []],
])('the data files of %j are %j', (text, names) => {
  expect(listDataFiles(text, 'a.yaml', [])).toEqual(names);
});

test('a scenario gets the files that it or an override names; the loader reports a missing one', () => {
  const dataIn = (text: string, ...overrides: string[]) =>
    parse(withDataFiles(text, join(folder, 'in/a.yaml'), overrides, env)).data;
  expect(dataIn('churn: [{ trace: t.csv }, { trace: { file: none.csv } }]')).toEqual({ 't.csv': 'a,0,1\n' });
  expect(dataIn('nodes: 3\n', 'network.matrix.file=m.csv')).toEqual({ 'm.csv': '0,1\n1,0\n' });
});

test.each([
  ['inside', /in order$/],
  ['above', /read from \.\.\/delays\.txt, outside/],
  ['linked', /read from \.\.\/delays\.txt, outside/],
])('the report of a scenario in JSON says where its file is: %s', async (name, form) => {
  if (name === 'linked') {
    needs('symbolic links');
    symlinkSync(join(folder, 'delays.txt'), join(folder, 'in/link.txt'));
  }
  const { code, out } = await sim([`in/${name}.yaml`, '--json'], { env });
  expect(code).toBe(0);
  expect(JSON.parse(out).scenario.files[0].form).toMatch(form);
});
