import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  append,
  endOf,
  entriesAfter,
  type Log,
  type LogEntry,
  newLog,
  replay,
} from '../../../../protocols/news/database/log.ts';
import type { Statement } from '../../../../protocols/news/database/statements.ts';
import { initialTables } from '../../../../protocols/news/database/tables.ts';
import { execute } from '../../../../protocols/news/database/transactions.ts';
import { runs } from '../../../support/long.ts';
import { draft, newTwin, smallConfig, statementOf } from './arbitraries.ts';
import { config, entries, seed } from './fixture.ts';

describe('the write-ahead log', () => {
  test('always leads to the committed tables, however often it was cut', async () => {
    await fc.assert(
      fc.property(
        fc.array(draft, { minLength: 1, maxLength: 120 }),
        fc.integer({ min: 1, max: 9 }),
        (script, compactAfter) => {
          const config = smallConfig({ compactAfter });
          let tables = initialTables(config);
          let log: Log = newLog(tables);
          const twin = newTwin(tables);
          script.forEach((one, atUs) => {
            const transaction = { statement: statementOf(one, twin), key: null, operation: null };
            const { result, tables: after } = execute(tables, transaction, atUs, config);
            twin.answer(transaction.statement, atUs);
            if (after === tables) return;
            const entry: LogEntry = { number: endOf(log).number + 1, epoch: 0, atUs, transaction, answer: result };
            log = append(log, [entry], entry.number, config);
            tables = after;
            expect(replay(log, config)).toEqual(tables);
            expect(log.entries.length).toBeLessThan(2 * compactAfter);
          });
        },
      ),
      { numRuns: runs(40) },
    );
  });

  test('keeps all entries that may not be committed', () => {
    const config = smallConfig({ compactAfter: 2 });
    const transaction = { statement: { kind: 'overview' } as Statement, key: null, operation: null };
    const entry = (number: number): LogEntry => ({ number, epoch: 0, atUs: 0, transaction, answer: { kind: 'done' } });
    let log = newLog(initialTables(config));
    for (let number = 1; number <= 9; number++) log = append(log, [entry(number)], 3, config);
    expect(log.snapshotAt.number).toBe(3);
    expect(log.entries.map(({ number }) => number)).toEqual([4, 5, 6, 7, 8, 9]);
  });

  test('returns the entries after a known position, and null for an unknown one', () => {
    const config = smallConfig({ compactAfter: 2 });
    const transaction = {
      statement: { kind: 'insertNews', author: 'a', area: 'sport', text: 'x' } as Statement,
      key: null,
      operation: null,
    };
    const entry = (number: number, epoch: number): LogEntry => ({
      number,
      epoch,
      atUs: 0,
      transaction,
      answer: { kind: 'done' },
    });
    const log = [entry(1, 0), entry(2, 0), entry(3, 1), entry(4, 1), entry(5, 1)].reduce(
      (before, one) => append(before, [one], one.number, config),
      newLog(initialTables(config)),
    );
    expect(log.snapshotAt).toEqual({ number: 2, epoch: 0 });
    expect(entriesAfter(log, { number: 3, epoch: 1 })?.map(({ number }) => number)).toEqual([4, 5]);
    expect(entriesAfter(log, { number: 3, epoch: 0 })).toBeNull();
    expect(entriesAfter(log, { number: 1, epoch: 0 })).toBeNull();
    expect(entriesAfter(log, { number: 9, epoch: 1 })).toBeNull();
  });
});

describe('the log', () => {
  test.each([
    [3, 3, 0],
    [4, 4, 2],
    [5, 5, 3],
    [5, 1, 1],
    [5, 0, 0],
    [5, -1, 0],
  ])('keeps two of %i entries, if %i are committed, by cutting %i', (count, confirmed, cut) => {
    const log = append(newLog(seed), entries(count), confirmed, config);
    expect(log.snapshotAt.number).toEqual(cut);
    expect(log.snapshot.news.size).toEqual(cut);
    expect(log.entries).toEqual(entries(count - cut, cut + 1));
  });

  test('has the entries after its snapshot and after each entry, and no others', () => {
    const log = append(newLog(seed), entries(4), 4, config);
    const after = (number: number) => entriesAfter(log, { number, epoch: 3 })?.length;
    expect([1, 2, 3, 4, 5].map(after)).toEqual([undefined, 2, 1, 0, undefined]);
  });
});
