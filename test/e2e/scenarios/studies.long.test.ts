/** The studies that ship. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { expect, test } from 'vitest';
import { loadStudy } from '../../../extensions/study/cli/load.ts';
import { systems } from '../../../protocols/registry.ts';
import { inShell, sim } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const shipped = readdirSync('scenarios/studies', { recursive: true, encoding: 'utf8' }).filter((file) =>
  file.endsWith('.yaml'),
);

const setting = { systems, env: { INIT_CWD: process.cwd() } };

test.each(shipped)('%s loads', async (file) => {
  const { code } = await inShell(async (shell) => {
    const { study } = await loadStudy({ file: `scenarios/studies/${file}` }, shell);
    expect(study.warnings).toEqual([]);
    return study.cells.length;
  }, setting);
  expect(code).toBeGreaterThan(0);
});

const folder = temporaryFolder();

test.each([1, 2, 3])("in Demers' table %i, the rumor dies out, so no result has a warning", async (table) => {
  const out = join(folder, String(table));
  const file = `scenarios/studies/papers/demers-table-${table}.yaml`;
  await sim(['study', file, '--set', 'nodes=200', '--repeat', '2', '--workers', '1', '--out', out], setting);
  const results = csvParse(readFileSync(join(out, 'results.csv'), 'utf8'));
  expect(new Set(results.map(({ warnings }) => warnings))).toEqual(new Set(['']));
});
