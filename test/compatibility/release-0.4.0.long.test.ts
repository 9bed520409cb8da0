/** The files of version 0.4.0 whose commands start threads, load a user's code, or build the web UI. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parquetMetadata } from 'hyparquet';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { copyOfRelease, parseCsv, RELEASES } from './support.ts';

const folder = copyOfRelease('0.4.0', temporaryFolder());
const at = (file: string) => join(folder, file);
const original = (file: string) => join(RELEASES, '0.4.0', file);

test("a recording of a user's system replays", async () => {
  const args = ['replay', at('own-system/ping.recording'), '--systems', at('own-system/ping.ts')];
  expect(await simProcess(args)).toMatchObject({ code: 0 });
});

test('an interrupted hunt continues, or says why not and leaves its journal as it is', async () => {
  const journal = at('hunt/out/journal.ndjson');
  cpSync(at('hunt/interrupted.ndjson'), journal);
  const args = ['hunt', at('hunt/chord.yaml'), '--seeds', '12', '--out', at('hunt/out'), '--resume', '--quiet'];
  const { code, out, err } = await simProcess(args);
  if (code === 2) {
    expect(err).toContain('because it has other runs');
    expect(readFileSync(journal)).toEqual(readFileSync(at('hunt/interrupted.ndjson')));
  } else expect(out).toContain('12 seeds');
});

test('an interrupted study continues, with the same means and columns', async () => {
  const results = at('study/results');
  cpSync(at('study/interrupted.ndjson'), join(results, 'journal.ndjson'));
  expect(await simProcess(['study', at('study/study.yaml'), '--out', results, '--quiet'])).toMatchObject({ code: 0 });

  const both = (name: string) =>
    [original(`study/results/${name}`), join(results, name)].map((file) => readFileSync(file));
  const [oldRows, rows] = both('results.csv').map((bytes) => parseCsv(String(bytes)));
  expect(rows).toMatchObject(oldRows);
  const [oldHeader, header] = both('differences.csv').map((bytes) => String(bytes).split('\n')[0].split(','));
  expect(header).toEqual(expect.arrayContaining(oldHeader));
  const [oldColumns, columns] = both('runs.parquet').map((bytes) =>
    parquetMetadata(new Uint8Array(bytes).buffer)
      .schema.slice(1)
      .map(({ name, type }) => `${name}: ${type}`),
  );
  expect(columns).toEqual(expect.arrayContaining(oldColumns));
});

test('the runs of a finished study are still the same', async () => {
  cpSync(original('study/results'), at('finished'), { recursive: true });
  const { code, out } = await simProcess(['verify', at('finished'), '--sample', '4']);
  expect(code).toBe(0);
  expect(out).toMatch(/^4 of 16 runs/);
});

test('a course builds, with its lesson', async () => {
  expect(await simProcess(['web', at('course'), '--build', at('public')])).toMatchObject({ code: 0 });
  expect(await simProcess(['replay', at('public/lessons/lookup.html')])).toMatchObject({ code: 0 });
});
