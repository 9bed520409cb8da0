import { appendFileSync, cpSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { OutputFolder } from '../../../../cli/files/output-folder.ts';
import { prepareFolder } from '../../../../extensions/study/cli/folder.ts';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { withShell } from '../../support/shell.ts';

const OLD = join(import.meta.dirname, '../../../compatibility/old/0.4.0/study');
const root = temporaryFolder();
let home = '';
beforeEach(() => {
  home = mkdtempSync(join(root, 'home-'));
  cpSync(OLD, home, { recursive: true });
});

const read = (name: string) => readFileSync(join(home, name), 'utf8');
const edit = (name: string, from: string, to: string) => writeFiles(home, { [name]: read(name).replace(from, to) });

const prepare = (out: string, { file = 'study.yaml', force = false, typed = undefined } = {}) =>
  withShell(
    async (shell) =>
      prepareFolder(new OutputFolder(out, { force }, shell), await loadStudy({ file }, shell), null, shell),
    { env: { INIT_CWD: home }, systems, typed },
  );

describe('a study that is repeated in its own folder', () => {
  const out = 'new';
  beforeEach(async () => void (await prepare(out)));
  const copy = `${out}/scenario.yaml`;

  test('updates its saved copies of the study and scenario files after the originals have changed', async () => {
    edit('ring.yaml', '60s', '30s');
    edit('study.yaml', 'repeat: 8', 'repeat: 3');
    await prepare(out);
    expect(read(copy)).toContain('30s');
    expect(read(`${out}/study.yaml`)).toContain('repeat: 3');
  });

  test.each([
    ['60s', '30s'],
    ['nodes: 8', 'nodes: 9'],
  ])('refuses to overwrite its saved copy of the scenario if the user has edited "%s" there', async (from, to) => {
    edit(copy, from, to);
    await expect(prepare(out)).rejects.toThrow(/scenario\.yaml was edited/);
    expect(read(copy)).toContain(to);
  });

  test('keeps a comment that the user has added to its saved copy of the scenario', async () => {
    appendFileSync(join(home, copy), '# mine\n');
    await prepare(out);
    expect(read(copy)).toContain('# mine');
  });

  test('can run from an edited copy of the scenario, and later still refuses to overwrite that copy', async () => {
    edit(copy, '60s', '30s');
    await prepare(out, { file: `${out}/study.yaml` });
    await expect(prepare(out)).rejects.toThrow(/scenario\.yaml was edited/);
  });

  test.each([{ force: true }, { typed: 'y\n' }])(
    'overwrites an edited copy of the scenario if the user consents with %j',
    async (consent) => {
      edit(copy, '60s', '30s');
      await prepare(out, consent);
      expect(read(copy)).toBe(read('ring.yaml'));
    },
  );
});

test('a study asks before it replaces a file in a folder without checksums', async () => {
  edit('results/study.yaml', 'repeat: 8', 'repeat: 9');
  await expect(prepare('results')).rejects.toThrow(/study\.yaml, .*results\.csv.*--force/s);
  expect(read('results/study.yaml')).toContain('repeat: 9');
});

test('a study that may replace the files in a folder without checksums keeps its journal', async () => {
  const journal = read('results/journal.ndjson');
  await prepare('results', { force: true });
  expect(read('results/journal.ndjson')).toBe(journal);
});

test('a study writes nothing if the user declines to overwrite an existing file', async () => {
  writeFiles(home, { 'thesis/results.csv': 'mine' });
  await expect(prepare('thesis', { typed: 'n\n' })).rejects.toThrow(/--force/);
  expect(readdirSync(join(home, 'thesis'))).toEqual(['results.csv']);
});

test('a study refuses an output folder that has the journal of a hunt', async () => {
  cpSync(join(OLD, '../hunt/out'), join(home, 'hunt'), { recursive: true });
  await expect(prepare('hunt')).rejects.toThrow(/journal\.ndjson/);
});
