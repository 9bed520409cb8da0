/** The rules of `replication.ts` for messages that are late, refused or repeated, and the limits of log and tables. */
import { describe, expect, test } from 'vitest';
import { arbiter } from '../../protocols/news/database/arbiter.ts';
import { database } from '../../protocols/news/database/database.ts';
import { append, entriesAfter, type LogEntry, newLog } from '../../protocols/news/database/log.ts';
import { ALONE } from '../../protocols/news/database/replication.ts';
import type { Statement } from '../../protocols/news/database/statements.ts';
import {
  EMPTY_TABLE,
  EMPTY_TABLES,
  initialTables,
  keysOf,
  leastLoaded,
  newsKey,
  put,
  remove,
  requestsKey,
  type Table,
} from '../../protocols/news/database/tables.ts';
import { execute } from '../../protocols/news/database/transactions.ts';
import type { Configuration, Message, Ship } from '../../protocols/news/messages.ts';
import type { DatabaseState, Replication } from '../../protocols/news/state.ts';
import type { ArbiterTypes, DatabaseTypes, ShipTag } from '../../protocols/news/types.ts';
import { configOf, Stage } from '../support/protocols/news/harness.ts';

const [SELF, OTHER, ARBITER] = [0, 1, 2];
const config = configOf('hardened', { users: 1, areas: 1, standby: true, queueLimit: 2, compactAfter: 2 });
const seed = initialTables(config);
const transactionOf = (statement: Statement) => ({ statement, key: null, operation: null });
const INSERT = transactionOf({ kind: 'insertNews', author: 'user1', area: 'sport', text: 'goal' });
const START = { number: 0, epoch: 0 };

function entries(count: number, first = 1): LogEntry[] {
  return Array.from({ length: count }, (_, i) => {
    return { number: first + i, epoch: 3, atUs: 0, transaction: INSERT, answer: { kind: 'done' } };
  });
}

/** A database in epoch 3. */
function databaseOf(duty: DatabaseState['duty'], inSync: readonly number[], some: Partial<Replication> = {}) {
  const boot = { role: 'database', arbiter: ARBITER, databases: [SELF, OTHER], seed } as const;
  const stage = new Stage<DatabaseTypes>(database, boot, config, SELF);
  const configuration = { epoch: 3, primary: duty === 'standby' ? OTHER : SELF, inSync };
  const durable = { ...stage.state.durable, configuration };
  stage.state = { ...stage.state, duty, durable, replication: { ...ALONE, ...some } };
  return stage;
}

const SHIPPING = { follower: OTHER, required: true, shipping: true, followerAt: START, term: 3 };
const TAG: ShipTag = { kind: 'ship', count: 0, tables: seed, upTo: 0, term: 3, required: true };
const shipped = (ok: boolean, epoch = 3, end = START): Message => ({ kind: 'shipped', ok, epoch, end });
const told = (epoch: number, primary: number, inSync: readonly number[], granted = false): Message => {
  return { kind: 'configuration', configuration: { epoch, primary, inSync }, granted };
};
const CHANGE = { kind: 'change' } as const;

describe('a primary', () => {
  test('has room for as many transactions as the limit says', () => {
    const stage = databaseOf('primary', [SELF]);
    expect(stage.timer({ kind: 'execute' })).toEqual([]);
    expect([7, 8, 9].map((id) => stage.request(5, id, { kind: 'transact', transaction: INSERT }))).toEqual([
      ['timer execute in 1ms'],
      [],
      ['reply 9: too busy'],
    ]);
  });

  test('asks the arbiter if the standby knows a later epoch, and otherwise sends what it lacks', () => {
    const refusal = (epoch: number, end = START, some = {}) =>
      databaseOf('primary', [SELF, OTHER], { ...SHIPPING, ...some }).reply(OTHER, shipped(false, epoch, end), TAG);
    expect([
      refusal(4),
      refusal(4, START, { changing: true }),
      refusal(3),
      refusal(3, { number: 1, epoch: 2 }),
    ]).toEqual([
      ['request 2: which database is primary?'],
      [],
      ['request 1: log 0 entries after 0, epoch 3'],
      ['request 1: snapshot at 0 and 0 entries, epoch 3'],
    ]);
  });

  test.each([
    ['primary', 2],
    ['standby', 3],
  ] as const)('that is %s now ignores what concerns a message of term %i', (duty, term) => {
    const stage = databaseOf(duty, [SELF, OTHER], SHIPPING);
    const { state } = stage;
    const tag = { ...TAG, term };
    expect([stage.reply(OTHER, shipped(true), tag), stage.fail(OTHER, 'timeout', tag)]).toEqual([[], []]);
    expect(stage.state).toBe(state);
  });

  test('ignores the fate of its earlier request for the log', () => {
    const stage = databaseOf('primary', [SELF], { ...SHIPPING, changing: true });
    const { state } = stage;
    stage.reply(OTHER, shipped(true), { kind: 'follow' });
    stage.fail(OTHER, 'timeout', { kind: 'follow' });
    expect(stage.state).toBe(state);
    stage.fail(ARBITER, 'timeout', CHANGE);
    expect(stage.state.replication.changing).toBe(false);
  });

  test('drops a silent follower that it did not wait for, without the arbiter', () => {
    const stage = databaseOf('primary', [SELF], { ...SHIPPING, required: false });
    expect(stage.fail(OTHER, 'timeout', TAG)).toEqual([]);
    expect(stage.state.replication).toMatchObject({ follower: OTHER, misses: 1, shipping: false });
    expect(stage.fail(OTHER, 'timeout', TAG)).toEqual([]);
    expect(stage.state.replication).toMatchObject({ follower: null, misses: 0 });
  });

  test.each([
    [{}, ['request 2: make process 0 primary with process 0 in sync, if the epoch is 3']],
    [{ changing: true }, []],
  ])('asks once to expel a silent standby: with %j', (some, lines) => {
    const stage = databaseOf('primary', [SELF, OTHER], { ...SHIPPING, misses: 1, ...some });
    expect(stage.fail(OTHER, 'timeout', TAG)).toEqual(lines);
  });

  test.each([
    [{}, true, 1],
    [{}, false, 0],
    [{ changing: true }, true, 0],
    [{ follower: null }, true, 0],
  ])('with %j, after a message that was required: %s, asks %i times to admit its follower', (some, required, times) => {
    const stage = databaseOf('primary', [SELF], { ...SHIPPING, misses: 1, ...some });
    expect(stage.reply(OTHER, shipped(true), { ...TAG, required })).toHaveLength(times);
    expect(stage.state.replication).toMatchObject({ required: true, misses: 0, shipping: false });
  });

  test('begins with one snapshot, however often a database asks for the log', () => {
    const stage = databaseOf('primary', [SELF], { misses: 1 });
    expect([7, 8].map((id) => stage.request(OTHER, id, { kind: 'follow' }))).toEqual([
      ['reply 7: the log will follow', 'request 1: snapshot at 0 and 0 entries, epoch 3'],
      ['reply 8: the log will follow'],
    ]);
    expect(stage.state.replication).toEqual({ ...ALONE, follower: OTHER, shipping: true });
    expect(databaseOf('standby', [OTHER]).request(OTHER, 7, { kind: 'follow' })).toEqual(['reply 7: not the primary']);
  });

  test.each([2, 3])('ignores a configuration of epoch %i', (epoch) => {
    const stage = databaseOf('primary', [SELF]);
    const { state } = stage;
    expect(stage.reply(ARBITER, told(epoch, OTHER, [OTHER]), CHANGE)).toEqual([]);
    expect(stage.state).toEqual(state);
  });

  test('takes a configuration that it asked for, even if the first answer was lost', () => {
    expect(databaseOf('primary', [SELF, OTHER], SHIPPING).reply(ARBITER, told(4, SELF, [SELF]), CHANGE)).toEqual([
      'save',
      'note: continues without the standby, epoch 4',
    ]);
    expect(databaseOf('primary', [SELF], SHIPPING).reply(ARBITER, told(4, SELF, [SELF, OTHER]), CHANGE)).toEqual([
      'save',
      'note: the standby is in sync, epoch 4',
    ]);
  });

  test('waits for a standby that is in sync, even if it has dropped it meanwhile', () => {
    const stage = databaseOf('primary', [SELF]);
    expect(stage.reply(ARBITER, told(4, SELF, [SELF, OTHER]), CHANGE)).toEqual([
      'save',
      'request 1: log 0 entries after 0, epoch 4',
    ]);
    expect(stage.state).toMatchObject({ committedUpTo: -1, replication: { ...SHIPPING, term: 4 } });
  });

  test('that hears from a later primary sends its waiting clients away', () => {
    const stage = databaseOf('primary', [SELF, OTHER], SHIPPING);
    stage.request(5, 8, { kind: 'transact', transaction: INSERT });
    expect(stage.request(OTHER, 7, ship({ configuration: { epoch: 4, primary: OTHER, inSync: [OTHER] } }))).toEqual([
      'reply 8: not the primary',
      'note: is no longer the primary, epoch 3',
      'cancel execute',
      'timer takeover in 2s',
      'timer takeover in 2s',
      'save',
      'reply 7: logged up to 0',
    ]);
    expect(stage.state).toMatchObject({ duty: 'standby', queue: [], replication: ALONE });
  });
});

function ship(some: Partial<Ship> = {}): Ship {
  const configuration: Configuration = { epoch: 3, primary: OTHER, inSync: [SELF, OTHER] };
  return { kind: 'ship', configuration, term: 3, after: START, entries: [], confirmed: 0, snapshot: null, ...some };
}

describe('a standby', () => {
  test.each([
    [3, 1, 'refused: my log ends at 2, epoch 3'],
    [3, 2, 'logged up to 2'],
    [3, 3, 'logged up to 3'],
    [4, 1, 'logged up to 1'],
  ])('with two entries of term 3 answers a snapshot of term %i with %i entries: %s', (term, count, answer) => {
    const stage = databaseOf('standby', [SELF, OTHER]);
    stage.request(OTHER, 6, ship({ entries: entries(2) }));
    const lines = stage.request(OTHER, 7, ship({ term, snapshot: seed, entries: entries(count) }));
    expect(lines.at(-1)).toBe(`reply 7: ${answer}`);
    expect(stage.state.tables.news.size).toBe(answer.startsWith('refused') ? 2 : count);
  });

  test('saves the term of the first heartbeat, and nothing for the next', () => {
    const stage = databaseOf('standby', [SELF, OTHER]);
    expect([7, 8].map((id) => stage.request(OTHER, id, ship()))).toEqual([
      ['timer takeover in 2s', 'save', 'reply 7: logged up to 0'],
      ['timer takeover in 2s', 'reply 8: logged up to 0'],
    ]);
  });

  test('does not take a message of an earlier epoch as a sign of life', () => {
    const old = ship({ configuration: { epoch: 2, primary: OTHER, inSync: [OTHER] } });
    expect(databaseOf('standby', [SELF, OTHER]).request(OTHER, 7, old)).toEqual([
      'reply 7: refused: my log ends at 0, epoch 3',
    ]);
  });

  test('asks only once at a time to take over, and a primary does not ask', () => {
    const takeover = { kind: 'takeover' } as const;
    expect(databaseOf('standby', [SELF, OTHER], { changing: true }).timer(takeover)).toEqual(['timer takeover in 2s']);
    expect(databaseOf('primary', [SELF, OTHER]).timer(takeover)).toEqual([]);
  });

  test.each([
    ['standby', OTHER],
    ['asking', null],
  ] as const)('as %s names the primary %s to a caller', (duty, primary) => {
    const message = { kind: 'transact', transaction: INSERT } as const;
    const [{ value }] = databaseOf(duty, [SELF, OTHER]).effects({ kind: 'request', from: 5, id: 7, message });
    expect(value).toEqual({ kind: 'notPrimary', primary });
  });
});

test('the arbiter does not make a database primary that is not in sync', () => {
  const stage = new Stage<ArbiterTypes>(arbiter, { role: 'arbiter', databases: [SELF, OTHER] }, config);
  const change = (expectedEpoch: number, primary: number) =>
    stage.request(SELF, 7, { kind: 'changeConfiguration', expectedEpoch, primary, inSync: [primary] });
  expect(change(0, SELF)).toHaveLength(2);
  const { state } = stage;
  expect(change(1, OTHER)).toHaveLength(1);
  expect(stage.state).toBe(state);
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
    expect([log.snapshotAt.number, log.snapshot.news.size]).toEqual([cut, cut]);
    expect(log.entries).toEqual(entries(count - cut, cut + 1));
  });

  test('has the entries after its snapshot and after each entry, and no others', () => {
    const log = append(newLog(seed), entries(4), 4, config);
    const after = (number: number) => entriesAfter(log, { number, epoch: 3 })?.length;
    expect([1, 2, 3, 4, 5].map(after)).toEqual([undefined, 2, 1, 0, undefined]);
  });
});

describe('tables', () => {
  const key = (i: number) => String(100 + i);
  const filled = (count: number) =>
    Array.from({ length: count }, (_, i) => i).reduce<Table<number>>((table, i) => put(table, key(i), i), EMPTY_TABLE);
  const sizes = ({ chunks }: Table<number>) => chunks.map(({ keys }) => keys.length);

  test('split a chunk of more than 32 rows, and join neighbours with at most 16', () => {
    expect([sizes(filled(32)), sizes(filled(33))]).toEqual([[32], [16, 17]]);
    const without = (...ids: number[]) => ids.map(key).reduce(remove, filled(33));
    const back = [32, 31, 30, 29, 28, 27, 26, 25, 24, 23, 22, 21, 20, 19, 18];
    expect([sizes(without(...back, 0)), sizes(without(...back, 0, 1))]).toEqual([[15, 2], [16]]);
    expect(without(...back, 17, 16)).toMatchObject({ size: 16, chunks: [{ keys: keysOf(filled(16)) }] });
  });

  test('have keys in the order of their numbers', () => {
    expect([newsKey('sport', 42), requestsKey(42)]).toEqual(['sport|000000000042', '000000042']);
  });

  const run = (tables: typeof seed, ...statements: Statement[]) =>
    statements.reduce((before, statement) => execute(before.tables, transactionOf(statement), 0, config), {
      tables,
      answer: { kind: 'done' },
    } as ReturnType<typeof execute>);

  test('list the live commissions by their load, then by name', () => {
    const register = (name: string): Statement => ({ kind: 'registerCommission', name, address: 0 });
    const { tables } = run(
      seed,
      ...['d', 'a', 'c', 'b', 'e'].map(register),
      { kind: 'assign', area: 'sport', commission: 'a' },
      { kind: 'setAlive', name: 'c', alive: false },
    );
    expect(leastLoaded(tables).map(({ name }) => name)).toEqual(['b', 'd', 'e', 'a']);
  });

  test('do not name a commission that never registered', () => {
    const { answer } = run(seed, { kind: 'assign', area: 'sport', commission: 'a' });
    expect(answer).toEqual({ kind: 'located', commission: null, candidates: [] });
  });

  test('with foreign keys have no rows of an area that does not exist', () => {
    const { tables } = run(seed, INSERT.statement, { kind: 'deleteAreaRow', area: 'sport' });
    expect(tables).toEqual({ ...EMPTY_TABLES, users: seed.users, nextNewsId: 2 });
    expect(run(tables, INSERT.statement)).toEqual({ tables, answer: { kind: 'refused', reason: 'no such area' } });
  });

  test('forget the answers below the number that the client names, and never go back', () => {
    const send = (tables: typeof seed, number: number, below: number) =>
      execute(tables, { ...INSERT, key: { client: 9, incarnation: 1, number, below } }, 0, config);
    const { tables } = send(send(send(send(seed, 1, 1).tables, 2, 1).tables, 4, 2).tables, 3, 1);
    const [row] = tables.requests.chunks[0].rows;
    expect([row.below, row.done.map(({ number }) => number)]).toEqual([2, [2, 4, 3]]);
    expect([1, 2].map((number) => send(tables, number, 1).answer)).toEqual([
      { kind: 'obsolete' },
      { kind: 'published', id: 2 },
    ]);
  });
});
