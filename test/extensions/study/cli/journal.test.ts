import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sortJournal } from '../../../../extensions/study/cli/finish.ts';
import {
  JOURNAL,
  type JournalLine,
  readJournals,
  retireRuns,
  studyJournal,
} from '../../../../extensions/study/cli/journal.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { resultsOf } from '../study-results.ts';

const folder = temporaryFolder();
const at = (name: string) => join(folder, name);

describe('the journal of a study', () => {
  const line = { code: 'c', run: 'r', seed: '1', set: [], events: 1, fingerprint: 'f', values: {} };

  test('keeps each run once, and finds two that differ', () => {
    const [one, other] = ['one', 'other'].map(at);
    for (const place of [one, other]) studyJournal(place, {}).append(line);
    studyJournal(other, {}, 'journal-1-of-2.ndjson').append({ ...line, run: 's' });
    writeFileSync(join(other, 'journal.txt'), 'none');
    expect(readJournals([one, other], {}).map(({ run }) => run)).toEqual(['r', 's']);
    studyJournal(other, {}).write([{ ...line, fingerprint: 'g' }]);
    expect(() => readJournals([one, other], {})).toThrow(
      `${join(other, JOURNAL)}:1: this run has another fingerprint than in ${join(one, JOURNAL)}:1`,
    );
    expect(() => readJournals([at('none')], {})).toThrow(`${at('none')}: there is no such file`);
  });

  test('is refused where nothing can be written', () => {
    writeFileSync(at('file'), '');
    expect(() => studyJournal(at('file'), {})).toThrow(`${at('file')}: it cannot be written: `);
  });
});

const env = { npm_lifecycle_event: 'sim', INIT_CWD: temporaryFolder() };

function write(file: string, text: string): void {
  mkdirSync(dirname(join(env.INIT_CWD, file)), { recursive: true });
  writeFileSync(join(env.INIT_CWD, file), text);
}

const writeJournal = (file: string, lines: readonly object[]) =>
  write(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));

describe('journals', () => {
  const line = (run: string, code: string, fingerprint = 'f', events = 1) =>
    ({ run, code, version: packageJson.version, fingerprint, events }) as JournalLine;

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

  test('that disagree about a run block no study, and are readable again once it has retired their runs', () => {
    writeJournal('d/journal.ndjson', [line('x', 'new'), line('y', 'new'), line('x', 'new', 'g')]);
    const lines = readJournals(['d'], env, { canRemake: true });
    expect(lines.map(({ unrepeatable }) => unrepeatable)).toEqual([true, undefined]);
    retireRuns('d', 'new', env);
    expect(readJournals(['d'], env).map(({ code }) => code)).toEqual(['new-stale-1', 'new-stale-1']);
  });

  test('are sorted so that entries of other studies or other code versions follow those of the current study', () => {
    const results = resultsOf('repeat: 2', () => ({ values: {} }));
    const [one, two] = results.runs().map((run) => ({ format: 1, ...run, code: 'new', version: packageJson.version }));
    const others = [line('x', 'new'), { ...one, code: 'old' }];
    expect(sortJournal(results, [others[0], two, others[1]], 'new')).toEqual([one, two, ...others]);
  });
});
