/** What the database, the judge and the picture need not do: copy equal tables, or look for what never happened. */
import { describe, expect, test } from 'vitest';
import type { Statement } from '../../protocols/news/database/statements.ts';
import {
  EMPTY_TABLE,
  get,
  initialTables,
  put,
  remove,
  removedRows,
  type Table,
} from '../../protocols/news/database/tables.ts';
import { execute } from '../../protocols/news/database/transactions.ts';
import { news } from '../../protocols/news/index.ts';
import { checkArea } from '../../protocols/news/judge/area-history.ts';
import type { NewsTypes } from '../../protocols/news/types.ts';
import { configOf } from '../support/protocols/news/harness.ts';
import { recordOf } from '../support/protocols/news/stub-world.ts';
import { watched } from '../support/protocols/news/watched.ts';
import { ALL, Court, PUBLISH, shown, UNREAD } from './court.ts';

describe('a statement that comes a second time leaves the same tables, so it is not logged', () => {
  const config = configOf('described', { users: 1, areas: 2, subscriptions: 1 });
  const executed = (tables: ReturnType<typeof initialTables>, statement: Statement) =>
    execute(tables, { statement, key: null, operation: null }, 0, config).tables;
  const given: readonly Statement[] = [
    { kind: 'registerCommission', name: 'one', address: 3 },
    { kind: 'insertNews', author: 'user1', area: 'sport', text: 'goal' },
    { kind: 'assign', area: 'sport', commission: 'one' },
  ];
  const start = given.reduce(executed, initialTables(config));

  test.each<Statement>([
    { kind: 'login', user: 'user1' },
    { kind: 'insertSubscription', user: 'user1', area: 'politics' },
    { kind: 'markRead', user: 'user1', area: 'sport', upTo: 1 },
    { kind: 'setAlive', name: 'one', alive: false },
    { kind: 'assign', area: 'politics', commission: 'one' },
    { kind: 'deleteNewsOf', area: 'sport' },
    { kind: 'deleteSubscriptionsOf', area: 'sport' },
    { kind: 'deleteAssignmentOf', area: 'sport' },
  ])('$kind', (statement) => {
    const once = executed(start, statement);
    expect(once).not.toEqual(start);
    expect(executed(once, statement)).toBe(once);
  });
});

describe('the search for removed rows', () => {
  const filled = [...Array(40).keys()].reduce<Table<number>>((table, i) => put(table, `${100 + i}`, i), EMPTY_TABLE);

  test('does not open a table that is the same', () => {
    const table = watched(filled);
    expect([removedRows(table.value, table.value), table.reads]).toEqual([[], []]);
  });

  test('does not read the rows of a chunk that both tables share', () => {
    const shared = watched(filled.chunks[0]);
    const before = { ...filled, chunks: filled.chunks.with(0, shared.value) };
    const after = remove(before, '139');
    expect(removedRows(before, after)).toEqual([39]);
    expect(shared.reads).not.toContain('rows');
  });
});

test.each<readonly [Statement, boolean]>([
  [{ kind: 'login', user: 'user1' }, false],
  [{ kind: 'assign', area: 'sport', commission: 'commission1' }, true],
  [{ kind: 'compareAndSet', area: 'sport', expected: null, commission: 'commission1' }, true],
])('the judge executes a commit with %j again: %s', (statement, isExecuted) => {
  const court = new Court();
  court.log(statement);
  const { durable } = court.database;
  const last = durable.log.entries.at(-1)!;
  const transaction = watched(last.transaction);
  const log = { ...durable.log, entries: durable.log.entries.with(-1, { ...last, transaction: transaction.value }) };
  court.world.patch('database', { durable: { ...durable, log } });
  court.confirm();
  // Only an execution needs the key of the request.
  expect(transaction.reads.includes('key')).toBe(isExecuted);
});

describe.each([1, 2])('news that were published %i times', (times) => {
  function published(): Court {
    const court = new Court();
    court.rate('user1', PUBLISH, { kind: 'published', id: 1 }, (id) => {
      for (let i = 0; i < times; i++) court.commitFor('user1', PUBLISH, id);
    });
    return court;
  }

  test('are traced to their operation by a verdict only after a double publication', () => {
    const court = published();
    const id = court.begin('user2', ALL);
    const outcome = { ...shown(1), retries: 0, by: null } as NewsTypes['Outcome'];
    const judged = watched(court.judged);
    news.judge.verdict(judged.value, court.judged, recordOf<NewsTypes>(0, ALL, outcome, { id }), court.world);
    expect(judged.reads.includes('publications')).toBe(times > 1);
  });

  test('and so by the check of a history', () => {
    const court = published();
    const judged = watched(court.judged);
    expect(checkArea(judged.value, 'sport', get(court.judged.areas, 'sport')!, null, 100).kind).toBe('linearizable');
    expect(judged.reads.includes('publications')).toBe(times > 1);
  });
});

test.each([1, 2])(
  'after %i deliveries of unread news, the picture looks for their reader only if it got them twice',
  (times) => {
    const court = new Court().publish();
    for (let i = 0; i < times; i++) court.rate('user2', UNREAD, shown(1));
    const judged = watched(court.judged);
    const [{ flaw }] = news.view(court.world, judged.value, { selected: null }).headlines;
    expect([flaw, judged.reads.includes('deliveries')]).toEqual(
      times > 1 ? ['user2 got it twice', true] : [null, false],
    );
  },
);
