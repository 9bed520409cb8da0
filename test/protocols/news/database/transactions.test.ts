import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { RequestKey, Statement, StatementResult } from '../../../../protocols/news/database/statements.ts';
import { initialTables, scan, type Tables } from '../../../../protocols/news/database/tables.ts';
import { execute } from '../../../../protocols/news/database/transactions.ts';
import { deepFreeze } from '../../../../sim/engine/processes/freeze.ts';
import { runs } from '../../../support/long.ts';
import { configOf } from '../config.ts';
import { draft, newTwin, smallConfig, statementOf } from './arbitraries.ts';

const CONFIG = smallConfig();

/** The twin does not check answers with the agents' overview. */
function plain(result: StatementResult): StatementResult {
  return result.kind === 'located' || result.kind === 'overview' ? { kind: 'done' } : result;
}

const byArea = (a: { area: string }, b: { area: string }) => (a.area < b.area ? -1 : 1);

describe('the database and plain arrays', () => {
  test('give the same answers to every sequence of statements, and end with the same rows', async () => {
    await fc.assert(
      fc.property(fc.array(draft, { maxLength: 120 }), (script) => {
        let tables = deepFreeze(initialTables(CONFIG));
        const twin = newTwin(tables);
        script.forEach((one, atUs) => {
          const statement = statementOf(one, twin);
          const executed = execute(tables, deepFreeze({ statement, key: null, operation: null }), atUs, CONFIG);
          expect(plain(executed.result)).toEqual(twin.answer(statement, atUs));
          tables = deepFreeze(executed.tables);
        });
        expect(scan(tables.news).sort((a, b) => a.id - b.id)).toEqual(twin.news);
        expect(scan(tables.areas).map(({ name }) => name)).toEqual(twin.areas);
        expect(scan(tables.subscriptions).length).toBe(twin.subscriptions.length);
        expect(scan(tables.assignments)).toEqual([...twin.assignments].sort(byArea));
      }),
      { numRuns: runs(150) },
    );
  });

  test('a login registers an unknown user only if the setting says so', () => {
    const loggedIn = (settings: object) => {
      const config = smallConfig(settings);
      const statement = { kind: 'login', user: 'newcomer' } as const;
      const { tables, result } = execute(initialTables(config), { statement, key: null, operation: null }, 0, config);
      return [result.kind, scan(tables.users).find(({ name }) => name === 'newcomer')];
    };
    expect(loggedIn({})).toEqual(['refused', undefined]);
    expect(loggedIn({ loginRegisters: true })).toEqual(['loggedIn', { name: 'newcomer', admin: false }]);
  });

  test('a statement that changes nothing returns the same tables', () => {
    const tables = initialTables(CONFIG);
    const session = { user: 'user1', token: null };
    for (const statement of [
      { kind: 'listAreas', session },
      { kind: 'overview' },
      { kind: 'locate', area: 'sport' },
    ] as Statement[]) {
      expect(execute(tables, { statement, key: null, operation: null }, 0, CONFIG).tables).toBe(tables);
    }
  });
});

describe('a reading with a limit', () => {
  const config = smallConfig({ readLimit: 2 });
  const publishing = (tables: Tables, n: number) =>
    Array.from({ length: n }).reduce<Tables>(
      (before, _, at) =>
        execute(
          before,
          { statement: { kind: 'insertNews', author: 'user2', area: 'sport', text: 'x' }, key: null, operation: null },
          at,
          config,
        ).tables,
      tables,
    );
  const loggedIn = execute(
    initialTables(smallConfig({ subscriptions: 2 })),
    { statement: { kind: 'login', user: 'user1' }, key: null, operation: null },
    0,
    config,
  ).tables;
  const read = (tables: Tables, unread: boolean) => {
    const statement: Statement = { kind: 'read', session: { user: 'user1', token: 1 }, area: 'sport', unread };
    return execute(tables, { statement, key: null, operation: null }, 9, config);
  };
  const ids = ({ result }: { result: StatementResult }) =>
    result.kind === 'news' ? result.news.map(({ id }) => id) : result;

  test('delivers the oldest unread news, so that the next reading can continue', () => {
    const first = read(publishing(loggedIn, 5), true);
    const second = read(first.tables, true);
    const third = read(second.tables, true);
    expect([ids(first), ids(second), ids(third)]).toEqual([[1, 2], [3, 4], [5]]);
  });

  test.each([0, 1])('pages through 100 news in many chunks, of which %i were read before', (known) => {
    let tables = publishing(read(publishing(loggedIn, known), true).tables, 100 - known);
    for (let first = known + 1; first < 99; first += 2) {
      expect(ids(read(tables, false))).toEqual([99, 100]);
      const page = read(tables, true);
      expect(ids(page)).toEqual([first, first + 1]);
      tables = page.tables;
    }
  });

  test('delivers the newest of all news, and marks nothing as read that it left out', () => {
    const all = read(publishing(loggedIn, 5), false);
    expect(ids(all)).toEqual([4, 5]);
    expect(ids(read(all.tables, true))).toEqual([1, 2]);
  });
});

describe('request keys', () => {
  const key = (number: number, below: number, incarnation = 1): RequestKey => ({
    client: 7,
    incarnation,
    number,
    below,
  });
  const publish = (tables: Tables, requestKey: RequestKey | null) =>
    execute(
      tables,
      { statement: { kind: 'insertNews', author: 'user1', area: 'sport', text: 'x' }, key: requestKey, operation: 1 },
      5,
      CONFIG,
    );

  test('a repetition is answered as before and changes nothing', () => {
    const first = publish(initialTables(CONFIG), key(1, 1));
    const again = publish(first.tables, key(1, 1));
    expect(again.result).toEqual(first.result);
    expect(again.tables).toBe(first.tables);
  });

  test('without a key it is executed again: the double publication', () => {
    const first = publish(initialTables(CONFIG), null);
    expect(publish(first.tables, null).result).toEqual({ kind: 'published', id: 2 });
  });

  test('old answers are forgotten, and late repetitions are not executed', () => {
    const first = publish(initialTables(CONFIG), key(1, 1));
    const second = publish(first.tables, key(2, 2));
    expect(scan(second.tables.requests)).toMatchObject([{ below: 2, done: [{ number: 2 }] }]);
    const late = publish(second.tables, key(1, 1));
    expect(late.result).toEqual({ kind: 'obsolete' });
    expect(late.tables).toBe(second.tables);
  });

  test('requests of an earlier incarnation are obsolete', () => {
    const second = publish(initialTables(CONFIG), key(1, 1, 2));
    expect(publish(second.tables, key(5, 1, 1)).result).toEqual({ kind: 'obsolete' });
    expect(publish(second.tables, key(2, 1, 2)).result).toEqual({ kind: 'published', id: 2 });
  });

  test('refusals are stored too: a late repetition is refused again', () => {
    const session = { user: 'user1', token: 1 };
    const loggedIn = execute(
      initialTables(CONFIG),
      { statement: { kind: 'login', user: 'user1' }, key: null, operation: null },
      0,
      CONFIG,
    ).tables;
    const transaction = {
      statement: { kind: 'unsubscribe', session, area: 'chess' } as Statement,
      key: key(1, 1),
      operation: 1,
    };
    const refused = execute(loggedIn, transaction, 1, CONFIG);
    expect(refused.result).toEqual({ kind: 'refused', reason: 'no such area' });
    const added = execute(
      refused.tables,
      { statement: { kind: 'addArea', session, area: 'chess' }, key: null, operation: null },
      2,
      CONFIG,
    );
    expect(execute(added.tables, transaction, 3, CONFIG).result).toEqual(refused.result);
  });
});

test('a client that restarts numbers its requests from the beginning, and gets none of its old answers', () => {
  const config = configOf('hardened', { users: 1, areas: 1 });
  const statement = { kind: 'insertNews', author: 'user1', area: 'sport', text: 'goal' } as const;
  const send = (tables: Tables, incarnation: number, number: number, below: number) =>
    execute(tables, { statement, key: { client: 9, incarnation, number, below }, operation: null }, 0, config);
  const old = send(initialTables(config), 1, 3, 3).tables;
  const { tables, result } = send(old, 2, 3, 1);
  expect(result).toEqual({ kind: 'published', id: 2 });
  expect(scan(tables.requests)).toEqual([
    { client: 9, incarnation: 2, below: 1, done: [{ number: 3, answer: result }] },
  ]);
  expect(send(old, 2, 1, 1).result).toEqual(result);
});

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
