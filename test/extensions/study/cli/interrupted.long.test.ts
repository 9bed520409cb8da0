/** The commands `study` and `verify --sample` with journals that lack runs, or have strange ones. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { codeHash } from '../../../../cli/cores/code-hash.ts';
import type { JournalLine } from '../../../../extensions/study/cli/journal.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { abortedResult, executeTask, PlanCache } from '../../../../extensions/study/run.ts';
import { decodeRun } from '../../../../extensions/web/browser/link.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { systems } from '../../../../protocols/registry.ts';
import { type Setting, temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { sim } from '../../support/shell.ts';
import { HEAD, SCENARIO, studyWith } from '../studies.ts';

const env = { INIT_CWD: temporaryFolder() };
const pathOf = (...parts: string[]) => join(env.INIT_CWD, ...parts);
const command = (args: string, setting: Setting = {}) => sim(args.split(' '), { env, systems, ...setting });
const AT_ONCE = { signal: { name: 'SIGINT', once: async () => {} } } as const;

const KEYS = 'set: { duration: 2s }\nvary: { nodes: [2, 3] }\nrepeat: 4\nmeasure: time-outs\n';
writeFileSync(pathOf('ring.yaml'), SCENARIO);
writeFileSync(pathOf('small.yaml'), HEAD + KEYS);

const code = await codeHash(null);
const plans = new PlanCache(SCENARIO, systems);
/** By seed, then by cell. */
const ALL: readonly JournalLine[] = new Results(studyWith(KEYS))
  .missing()
  .map((task) => ({ code, ...executeTask(task, plans) }));

function writeFolder(folder: string, lines: readonly object[]): void {
  mkdirSync(pathOf(folder), { recursive: true });
  writeFileSync(pathOf(folder, 'scenario.yaml'), SCENARIO);
  writeFileSync(pathOf(folder, 'journal.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

describe('a study that is interrupted', () => {
  const CONTINUES = 'The same command continues from here.\n';

  test('has no report without a run of this code', async () => {
    writeFolder('none', [{ ...ALL[0], code: 'old' }]);
    expect(await command('study small.yaml --out none --workers 1 --quiet', AT_ONCE)).toMatchObject({
      code: 130,
      err: CONTINUES,
    });
    expect(existsSync(pathOf('none/report.html'))).toBe(false);
  });

  test('has no report and no table for a shard', async () => {
    writeFolder('shard', [ALL[0]]);
    const outcome = await command('study small.yaml --out shard --workers 1 --quiet --shard 1/1', AT_ONCE);
    expect(outcome).toEqual({ code: 130, out: '', err: CONTINUES });
  });

  test('leaves the files of a finished study as they are, until it is complete', async () => {
    const read = (name: string) => readFileSync(pathOf('kept', name), 'latin1');
    const readAll = () => readdirSync(pathOf('kept')).map((name) => [name, read(name)]);
    writeFolder('kept', ALL);
    await command('study small.yaml --out kept --workers 1 --quiet');
    const finished = readAll();
    const longer = 'study small.yaml --out kept --workers 1 --quiet --repeat 5';
    expect((await command(longer, AT_ONCE)).err).toContain('kept keeps the results of its finished study');
    expect(readAll()).toEqual(finished);
    expect((await command(longer)).err).not.toContain('warning: another study');
    expect(read('study.yaml')).toContain('repeat: 5');
  });

  test('says so in its folder, and renews its results each time, until it is complete', async () => {
    const line = 'study small.yaml --out parts --workers 1 --quiet';
    for (const count of [1, 3]) {
      writeFolder('parts', ALL.slice(0, count));
      await command(line, AT_ONCE);
      expect(readFileSync(pathOf('parts/INCOMPLETE.txt'), 'utf8')).toContain(`lack ${8 - count} runs`);
    }
    expect((await command(line)).code).toBe(0);
    expect(existsSync(pathOf('parts/INCOMPLETE.txt'))).toBe(false);
  });

  test('links each cell to the run in its middle, or to the first seed', async () => {
    const values = [{ 'time-outs': 9 }, { 'time-outs': 0.7 }, {}, { 'time-outs': 0.5 }];
    writeFolder(
      'some',
      values.map((each, index) => ({ ...ALL[2 * index], values: each })),
    );
    const { err } = await command('study small.yaml --out some --workers 1 --quiet', AT_ONCE);
    expect(err).toBe(`some/report.html has the runs so far.\n${CONTINUES}`);
    const links = readFileSync(pathOf('some/report.html'), 'utf8').matchAll(/<td><a href="run\.html#([^"]*)"/g);
    const runs = await Promise.all([...links].map(([, link]) => decodeRun(link)));
    expect(runs.map(({ seed, overrides }) => [seed, overrides.at(-1)])).toEqual([
      ['4', 'nodes=2'],
      ['1', 'nodes=3'],
    ]);
    expect(readFileSync(pathOf('some/run.html'), 'utf8')).toMatch(/<title>A run/);
  });
});

test('a shard fails if a run broke', async () => {
  writeFolder('broken', [{ ...ALL[0], broke: 'no way' }, ...ALL.slice(1)]);
  expect((await command('study small.yaml --out broken --quiet --shard 1/1')).code).toBe(1);
});

test('an aborted run in an old journal is no difference, and the study repeats it', async () => {
  const { run, seed, set } = ALL[0];
  writeFolder('aborted', [{ code, ...abortedResult({ run, seed, set }, 'out of memory') }, ALL[1]]);
  expect((await command('verify aborted --sample 2')).out).toBe('1 of 1 run repeated: no difference.\n');
  writeFolder('aborted', [{ code, ...abortedResult({ run, seed, set }, 'out of memory') }, ...ALL.slice(1)]);
  expect((await command('study small.yaml --out aborted --workers 1 --quiet --shard 1/1')).code).toBe(0);
  expect(readFileSync(pathOf('aborted/journal-1-of-1.ndjson'), 'utf8')).toContain(ALL[0].fingerprint);
});

describe('`verify --sample`', () => {
  test("samples the study's own runs evenly from its journal, preferring those of the current code", async () => {
    const forged = ALL.map((line) => ({ ...line, fingerprint: 'forged' }));
    const strangers = [
      { ...ALL[0], run: 'another' },
      { ...ALL[0], run: 'wrong', set: ['nodes={'] },
    ];
    writeFolder('out/studies/small', [...strangers, ...forged, { ...ALL[0], code: 'old' }]);
    expect(await command('verify small.yaml --sample 3')).toEqual({
      code: 3,
      out: `DIFFERENT: seed 1, duration=2s, nodes=2
DIFFERENT: seed 2, duration=2s, nodes=2
DIFFERENT: seed 3, duration=2s, nodes=3
Not checked: 2 runs of a scenario that is not in the folder, or was edited.
3 of 8 runs repeated: 3 differences.
`,
      err: '',
    });
  });

  test.each([
    ['is empty', []],
    ['has no run of scenario.yaml', [{ ...ALL[0], run: 'another' }]],
  ])('refuses to pass if the journal %s', async (why, lines) => {
    writeFolder('nothing', lines);
    expect(await command('verify nothing --sample 1')).toEqual({ code: 2, out: '', err: expect.stringContaining(why) });
  });

  test.each([
    ['an unknown version', 2, { fingerprint: 'other' }, /^Not checked: 1 run .*\n$/],
    ['a later version', 2, { fingerprint: 'other', version: '99.0.0' }, /^Not checked: 1 run .*\n$/],
    ['an earlier version', 2, { fingerprint: 'other', version: '0.9.0' }, /^Not checked: 1 run .*\n$/],
    ['this version', 3, { fingerprint: 'other', version: packageJson.version }, /1 difference/],
    ['a version with other metrics', 0, { values: { lookups: -1 } }, /other metrics: 1 run/],
  ])('of a single stored run that differs, and comes from %s, has exit code %i', async (_, exit, change, text) => {
    writeFolder('single', [{ ...ALL[0], code: 'other', ...change }]);
    expect(await command('verify single --sample 1')).toMatchObject({ code: exit, out: expect.stringMatching(text) });
  });

  test('finds the journal beside the study, and lets older code have other values', async () => {
    writeFolder('beside', [{ ...ALL[0], code: 'old', values: {} }, ALL[1]]);
    writeFileSync(pathOf('beside/study.yaml'), HEAD + KEYS);
    const out = '2 of 2 runs repeated: no difference.\n';
    expect(await command('verify beside/study.yaml --sample 5')).toEqual({ code: 0, out, err: '' });
    expect(await command('verify beside --sample 5', AT_ONCE)).toEqual({ code: 130, out: '', err: '' });
  });
});

const read = (file: string) => readFileSync(pathOf(file), 'utf8');

test.each([
  ['a run that threw', [{ ...ALL[0], broke: 'no way' }, ...ALL.slice(1)], 'no way'],
  ['an interruption', ALL.slice(1), 'is incomplete'],
  [
    'an upgrade',
    [{ ...ALL[0], code: 'old', version: '0.15.0', fingerprint: 'other' }, ...ALL],
    'changed since version 0.15.0',
  ],
])('the terminal, the JSON and the page all mention %s', async (what, lines, caveat) => {
  const folder = what.replaceAll(' ', '-');
  writeFolder(folder, lines);
  const study = (option: string) => command(`study small.yaml --out ${folder} --workers 1 ${option}`, AT_ONCE);
  const outputs = [(await study('--quiet')).out, (await study('--json')).out, read(`${folder}/report.html`)];
  for (const text of outputs) expect(text.replace(/\s+/g, ' ')).toContain(caveat);
});

test('a study names the plots that an earlier one has left', async () => {
  writeFolder('plots', ALL);
  await command('study small.yaml --out plots');
  expect((await command('study small.yaml --out plots --measure members')).err).toMatch(/left from.*plot-time-outs/);
});

test('two studies that use a folder at once keep the runs of both, and the results beside their study', async () => {
  const study = (nodes: number) => command(`study small.yaml --out busy --workers 1 --vary nodes=${nodes}`);
  const outcomes = await Promise.all([study(4), study(5)]);
  expect(outcomes.map(({ err }) => err).join()).toContain('another study has used this folder');
  expect(read('busy/journal.ndjson').match(/\n/g)).toHaveLength(8);
  const results = read('busy/results.csv');
  await command('study busy/study.yaml --out busy');
  expect(read('busy/results.csv')).toBe(results);
});
