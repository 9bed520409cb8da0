import { describe, expect, test } from 'vitest';
import { journalName } from '../../../../extensions/study/cli/journal.ts';
import { parseShard, selectShare, wholeStudy } from '../../../../extensions/study/cli/shard.ts';
import { Results } from '../../../../extensions/study/results.ts';
import type { RunTask } from '../../../../extensions/study/run.ts';
import { studyWith } from '../studies.ts';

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
    expect(missing().length).toBe(2);
    expect(needed()).toBe(3);
  });
});
