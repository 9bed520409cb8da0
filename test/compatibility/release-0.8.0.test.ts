/** What version 0.8.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, parseCsv, RELEASES, runIn } from './support.ts';

const folder = copyOfRelease('0.8.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (line: string, where = '') => runIn(join(folder, where), ...line.split(' '));
const listRecordings = (name: string) =>
  readdirSync(join(folder, name)).flatMap((file) => (file.endsWith('.recording') ? `${name}/${file}` : []));
const EXPECTED = JSON.parse(read('expected.json'));

async function expectSameRun(file: string) {
  const { code, out } = await run(`${file} --json --set version=${parse(read(file)).version ?? '0.8.0'}`);
  const { events, fingerprint } = JSON.parse(out).run;
  expect({ exit: code, events, fingerprint }).toEqual(EXPECTED[file]);
}

test.each(Object.keys(EXPECTED).filter((file) => !EXPECTED[file].with))(
  '%s gives the same run under its version',
  expectSameRun,
);

test.each(['recordings', 'live', 'branches'].flatMap(listRecordings))('%s replays', async (file) => {
  expect(await run(`replay ${file}`)).toMatchObject({ code: 0 });
});

test.each([
  ['killed', 47],
  ['torn', 31],
])('the %s live log is incomplete, and has %i events', async (name, events) => {
  const { out } = await run(`replay live/${name}.recording --json`);
  expect(JSON.parse(out)).toMatchObject({ incomplete: true, events });
});

test('a replay still compares results and violations', async () => {
  const { playedBy: _, ...old } = JSON.parse(read('outputs/replay.json'));
  expect(JSON.parse((await run('replay chord.recording --json', 'recordings')).out)).toMatchObject(old);
});

test('a report keeps its keys, and its series their values', async () => {
  const { out } = await run('scenarios/chord.yaml --set version=0.8.0 --json --gauges series.csv');
  expect(missingKeys(JSON.parse(read('outputs/report.json')), JSON.parse(out))).toEqual([]);
  expect(parseCsv(read('series.csv'))).toMatchObject(parseCsv(read('outputs/series.csv')));
});

test('a key script saves the same branch', async () => {
  rmSync(join(folder, 'branches/saved.yaml'));
  await run('ring.yaml --paused --keys beyond.keys --cast c.cast', 'branches');
  await expectSameRun('branches/saved.yaml');
});

test('a submission that outlasts its scenario gets the same grade', async () => {
  await run('replay submissions --against branches/ring.yaml --grades grades.csv');
  expect(parseCsv(read('grades.csv'))).toMatchObject(parseCsv(read('outputs/grades.csv')));
});

test.each(['', '-small'])('the finding%s still violates its property', async (suffix) => {
  const { out } = await run(`findings/out/supernode-no-wrong-location${suffix}.yaml --json`);
  expect(JSON.parse(out).expectations).toContainEqual(
    expect.objectContaining({ text: expect.stringContaining('no wrong location'), result: 'failed' }),
  );
});

test('a program prints the same', async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  await import(join(RELEASES, '0.8.0/program/measure.ts'));
  const lines = print.mock.calls.map(([name, value]) => `${name} ${value}\n`);
  expect(lines.join('')).toBe(read('program/measure.expected.txt'));
});
