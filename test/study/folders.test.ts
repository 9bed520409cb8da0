/** How a study is loaded, dealt out to shards, kept in journals and merged. No run is made here. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { codeHash } from '../../cli/cores/code-hash.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { defaultFolder } from '../../cli/study/folder.ts';
import { type JournalLine, journalName, readJournals } from '../../cli/study/journal.ts';
import { loadStudy } from '../../cli/study/load.ts';
import { RepeatedRunError, runMissing } from '../../cli/study/runs.ts';
import { parseShard, selectShare, wholeStudy } from '../../cli/study/shard.ts';
import { sortJournal } from '../../cli/study/study.ts';
import { Results } from '../../sim/study/results.ts';
import type { RunTask } from '../../sim/study/run.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';
import { studyWith } from '../support/sim/studies.ts';
import { resultsOf } from '../support/sim/study-results.ts';

const env = { npm_lifecycle_event: 'sim', INIT_CWD: temporaryFolder() };

function write(file: string, text: string): void {
  mkdirSync(dirname(join(env.INIT_CWD, file)), { recursive: true });
  writeFileSync(join(env.INIT_CWD, file), text);
}

const writeJournal = (file: string, lines: readonly object[]) =>
  write(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));

async function withShell<T>(work: (shell: Shell) => Promise<T>, setting: Setting = {}): Promise<T> {
  let result!: T;
  await inShell(
    async (shell) => {
      result = await work(shell);
      return 0;
    },
    { env, ...setting },
  );
  return result;
}

const loaded = (request: Parameters<typeof loadStudy>[0]) => withShell((shell) => loadStudy(request, shell));
const GREET = 'system: greeters\nduration: 2s\nworkload: { greet: { rate: 1/s } }\n';
write('greet.yml', GREET);
write('more/greet.yml', `${GREET}nodes: 2\n`);

describe('a study', () => {
  test('may be a scenario that is repeated, or varied by options', async () => {
    expect((await loaded({ file: 'more/greet.yml' })).plain).toEqual({
      study: 'greet, repeated',
      scenario: 'more/greet.yml',
    });
    const vary = ['nodes={ from: 2, to: 3, step: 1 }', 'config.beat=1s,2s'];
    const { plain } = await loaded({
      file: 'greet.yml',
      vary,
      set: [' title =a=b'],
      measure: ['heard'],
      repeat: '{ until: 5% }',
    });
    expect(plain).toEqual({
      study: 'greet by nodes and config.beat',
      scenario: 'greet.yml',
      vary: { nodes: { from: 2, to: 3, step: 1 }, 'config.beat': ['1s', '2s'] },
      set: { title: 'a=b' },
      measure: ['heard'],
      repeat: { until: '5%' },
    });
  });

  test('looks for its scenario beside itself first', async () => {
    for (const folder of ['more', 'other'])
      write(`${folder}/a.yaml`, 'study: Why?\nscenario: greet.yml\nset: { title: kept }\n');
    const [near, far] = [await loaded({ file: 'more/a.yaml' }), await loaded({ file: 'other/a.yaml' })];
    expect([near.source.plan.nodes, far.source.plan.nodes, far.plain.set]).toEqual([2, null, { title: 'kept' }]);
    write('more/more/greet.yml', `${GREET}nodes: 5\n`);
    expect((await loaded({ file: 'more/greet.yml' })).source.plan.nodes).toBe(2);
  });

  test('shows the line of a mistake, also of one that is no YAML', async () => {
    write('torn.yaml', 'study: Why?\nscenario: [greet.yml\n');
    await expect(loaded({ file: 'torn.yaml' })).rejects.toThrow(/^torn\.yaml:\d+:\d+: /);
    write('both.yaml', 'study: Why?\nscenario: greet.yml\nsystem: greeters\n');
    await expect(loaded({ file: 'both.yaml' })).rejects.toThrow(/^both\.yaml:3:1: system: .*\n +system: greeters\n/);
  });

  test('has a folder with its name', () => {
    expect(['a/b.yaml', 'c.yml', 'd.yaml.txt'].map(defaultFolder)).toEqual(
      ['b', 'c', 'd.yaml.txt'].map((name) => `out/studies/${name}`),
    );
  });
});

describe('shards', () => {
  test.each(['0/1', '2/1', '1', '1/2/3', '1/1234567', ''])('"%s" is none', (text) => {
    expect(() => parseShard(text)).toThrow(`--shard: found "${text}", expected a part like 1/10, 2/10, … 10/10`);
  });

  test('have journals of their own', () => {
    const names = [parseShard('1/1'), parseShard('2/30'), null].map(journalName);
    expect(names).toEqual(['journal-1-of-1.ndjson', 'journal-2-of-30.ndjson', 'journal.ndjson']);
  });

  test('take turns in the order of hashes, and keep their runs when some have ended', () => {
    const results = new Results(studyWith('repeat: 7'));
    const tasks = results.missing().toSorted((a, b) => (a.run < b.run ? -1 : 1));
    const shares = [1, 2, 3].map((part) => selectShare({ part, parts: 3 }, results));
    results.add({ ...tasks[3], events: 1, fingerprint: '', values: {} });
    const placesIn = (missing: readonly RunTask[]) => missing.map((task) => tasks.indexOf(task)).sort();
    expect(shares.map(({ missing, needed }) => [placesIn(missing()), needed()])).toEqual([
      [[0, 6], 3],
      [[1, 4], 2],
      [[2, 5], 2],
    ]);
  });

  test('a whole study counts a run of two cells once', () => {
    const results = new Results(studyWith('vary: { nodes: [8, 8] }\nrepeat: 3'));
    results.add({ ...results.missing()[0], events: 1, fingerprint: '', values: {} });
    const { missing, needed } = wholeStudy(results);
    expect([missing().length, needed()]).toEqual([2, 3]);
  });
});

describe('journals', () => {
  const line = (run: string, code: string, fingerprint = 'f', events = 1) =>
    ({ run, code, fingerprint, events }) as JournalLine;

  test('are read in the order of their names, and the first line of a run counts', () => {
    writeJournal('a/journal.ndjson', [line('x', 'new', 'f', 2), line('x', 'old', 'g')]);
    writeJournal('a/journal-1-of-2.ndjson', [line('y', 'new'), line('x', 'new')]);
    writeJournal('a/journal-old.ndjson', [line('z', 'new')]);
    expect(readJournals(['a'], env)).toEqual([line('y', 'new'), line('x', 'new'), line('x', 'old', 'g')]);
  });

  test('must agree about a run', () => {
    writeJournal('b/journal.ndjson', [line('y', 'new'), line('x', 'new')]);
    writeJournal('c/journal.ndjson', [line('x', 'new', 'g')]);
    expect(() => readJournals(['b', 'c'], env)).toThrow(
      `${join('c', 'journal.ndjson')}:1: this run has another fingerprint than in ${join('b', 'journal.ndjson')}:2`,
    );
  });

  test('keep the lines of other studies and other code behind their own', () => {
    const results = resultsOf('repeat: 2', () => ({ values: {} }));
    const [one, two] = results.runs().map((run) => ({ ...run, code: 'new' }));
    const others = [line('x', 'new'), { ...one, code: 'old' }];
    expect(sortJournal(results, [others[0], two, others[1]], 'new')).toEqual([one, two, ...others]);
  });
});

describe('making the missing runs', () => {
  const task = (run: string): RunTask => ({ run, seed: '4', set: ['a=1', 'b=2'] });

  async function made(rounds: readonly (readonly string[])[], setting: Setting = {}) {
    const log: string[] = [];
    let round = 0;
    const run = async (tasks: readonly RunTask[]) => void log.push(tasks.map((each) => each.run).join());
    const open = () => {
      log.push('open');
      return { run, close: async () => {} };
    };
    const runs = { missing: () => (rounds[round++] ?? []).map(task), done: () => {}, open };
    return [await withShell((shell) => runMissing(runs, shell), setting), ...log];
  }

  test('needs no pool if none is missing, and goes on while results ask for more', async () => {
    expect(await made([])).toEqual([null]);
    expect(await made([['a', 'b'], ['c']])).toEqual([null, 'open', 'a,b', 'c']);
  });

  test('ends after a signal', async () => {
    const rounds = [...'abcdefghijklmnopqrstuvwxyz'].map((run) => [run]);
    const [signal, ...log] = await made(rounds, { signal: { name: 'SIGTERM', once: async () => {} } });
    expect([signal, log.includes('z')]).toEqual(['SIGTERM', false]);
  });

  test('names a run that does not count', () => {
    expect(String(new RepeatedRunError(task('a')))).toBe(
      'RepeatedRunError: the run with seed 4 and a=1, b=2 has ended, but is still missing',
    );
  });
});

describe.runIf(isLong)('a merge with missing runs', () => {
  /** @param linesOf the journal, from all runs of the study. */
  async function merged(folder: string, keys: string, linesOf: (all: readonly JournalLine[]) => readonly object[]) {
    write(`${folder}/study.yaml`, `study: Why?\nscenario: greet.yml\n${keys}\n`);
    const { study } = await loaded({ file: `${folder}/study.yaml` });
    const code = await codeHash(null);
    const all = new Results(study).missing().map((task) => ({ code, ...task, events: 1, fingerprint: '', values: {} }));
    writeJournal(`${folder}/journal-1-of-2.ndjson`, linesOf(all));
    const { code: exit, out } = await sim(['study', 'merge', folder], { env });
    expect(exit).toBe(4);
    return out
      .slice(out.lastIndexOf('\n\n') + 2)
      .split('\n')
      .slice(0, -2);
  }

  test('does not count other code, and keeps all lines in one journal', async () => {
    const lines = await merged('one', 'repeat: 3', ([a, b, c]) => [{ ...b, code: 'old' }, c, a]);
    expect(lines).toEqual([
      '1 run is missing:',
      '  all runs: seed 2',
      'Not counted: 1 run of other code. All machines need the same version.',
    ]);
    expect(readFileSync(join(env.INIT_CWD, 'one/journal.ndjson'), 'utf8').match(/(?<="seed":")\d/g)).toEqual([
      '1',
      '3',
      '2',
    ]);
    expect(readFileSync(join(env.INIT_CWD, 'one/scenario.yaml'), 'utf8')).toBe(GREET);
  });

  test.each([
    [20, 21, '  nodes 20: seeds 1, 2'],
    [21, 22, '  and in 1 more cell'],
  ])('names 20 of %i cells', async (cells, count, last) => {
    const lines = await merged(
      `cells-${cells}`,
      `repeat: 2\nvary: { nodes: { from: 1, to: ${cells}, step: 1 } }`,
      ([first]) => [first],
    );
    expect([lines.length, lines[1], lines.at(-1)]).toEqual([count, '  nodes 1: seed 2', last]);
  });

  test('counts what the folder for the result has already', async () => {
    await merged('first', 'repeat: 3', ([a]) => [a]);
    await merged('second', 'repeat: 3', ([, b]) => [b]);
    expect((await sim(['study', 'merge', 'first', '--out', 'second'], { env })).out).toContain('1 run is missing:');
  });
});
