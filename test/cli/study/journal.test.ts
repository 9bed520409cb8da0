import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { JOURNAL, readJournals, studyJournal } from '../../../cli/study/journal.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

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
