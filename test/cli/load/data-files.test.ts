import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { listDataFiles, withDataFiles } from '../../../cli/load/data-files.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = realpathSync(temporaryFolder());
const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
const env = envIn(folder);
writeFiles(folder, {
  'package.json': '{}',
});

describe('the data files of a scenario', () => {
  test.each([
    ['network: { matrix: a.csv }', ['a.csv']],
    ['network: { matrix: { file: a.csv } }', ['a.csv']],
    ['network: { matrix: { unit: ms } }', []],
    ['network: { matrix: 7 }', []],
    ['network: null', []],
    ['config: null', []],
    ['config: { topology: ring }', []],
    ['config: { topology: { file: g.txt } }', ['g.txt']],
    ['churn: { trace: t.csv }', ['t.csv']],
    ['churn: [null, { joins: 1/s }, { trace: t.csv }]', ['t.csv']],
    ['network: { matrix: a.csv }\ndata: {}', []],
    ['- matrix', []],
    ['network: { matrix: [', []],
    ['', []],
  ])('%j are %j', (text, names) => {
    expect(listDataFiles(text, 'a.yaml', [])).toEqual(names);
  });

  test('are left to the loader if they are missing', () => {
    const text = 'network: { matrix: none.csv }\n';
    expect(withDataFiles(text, 'a.yaml', [], env)).toBe(text);
  });
});

describe('named files', () => {
  const folder = temporaryFolder();
  const at = (name: string) => join(folder, name);

  test('a scenario gets the contents of the files that it names', () => {
    const scenario = `network: { matrix: m.csv }
config: { topology: { file: g.txt } }
churn: [{ trace: t.csv }, { trace: { file: none.csv } }]
`;
    for (const name of ['m.csv', 'g.txt', 't.csv', 'other.csv']) writeFileSync(at(name), `in ${name}\n`);
    const dataIn = (text: string, ...overrides: readonly string[]) =>
      (parse(withDataFiles(text, at('a.yaml'), overrides, {})) as { data?: unknown }).data;
    expect(dataIn(scenario)).toEqual({ 'm.csv': 'in m.csv\n', 'g.txt': 'in g.txt\n', 't.csv': 'in t.csv\n' });
    expect(dataIn('nodes: 3\n', 'network.matrix=other.csv')).toEqual({ 'other.csv': 'in other.csv\n' });
    expect(dataIn(`${scenario}data: { m.csv: mine }\n`)).toEqual({ 'm.csv': 'mine' });
    expect(dataIn('nodes: 3\n')).toBeUndefined();
  });
});
