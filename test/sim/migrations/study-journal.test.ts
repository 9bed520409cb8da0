import { expect, test } from 'vitest';
import { migrateStudyJournal } from '../../../sim/migrations/study-journal.ts';

const line = (code: string, more = {}) => ({ code, fingerprint: 'f', ...more });
const CITED = [{ code: 'cited', version: '0.4.0' }];

test('a line without a release gets the one that a citation or another line names for its code', () => {
  const lines = [line('cited'), line('twin'), line('twin', { version: '0.9.0' }), line('unknown')];
  const migrated = migrateStudyJournal(lines, CITED);
  expect(migrated.map(({ version }) => version)).toEqual(['0.4.0', '0.9.0', '0.9.0', null]);
  expect(migrateStudyJournal(migrated, CITED)).toEqual(migrated);
});

test('a line keeps its own release, and all its other fields', () => {
  const own = line('cited', { version: '0.20.0', values: { lookups: 3 } });
  expect(migrateStudyJournal([own], CITED)).toEqual([own]);
});

test('a run that its host could not finish is left out, and one in which the system failed stays', () => {
  const lines = [line('a', { fingerprint: '', broke: 'no memory' }), line('a', { broke: 'a handler threw' })];
  expect(migrateStudyJournal(lines, []).map(({ broke }) => broke)).toEqual(['a handler threw']);
});
