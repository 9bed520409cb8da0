import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Statement } from '../../../../protocols/news/database/statements.ts';
import {
  changedRows,
  EMPTY_TABLE,
  EMPTY_TABLES,
  get,
  groups,
  keysOf,
  leastLoaded,
  newsKey,
  put,
  remove,
  removePrefix,
  requestsKey,
  scan,
  scanLast,
  type Table,
} from '../../../../protocols/news/database/tables.ts';
import { execute } from '../../../../protocols/news/database/transactions.ts';
import { runs } from '../../../support/long.ts';
import { config, INSERT, seed, transactionOf } from './fixture.ts';

const key = fc
  .tuple(fc.constantFrom('a', 'b', 'ba', 'c'), fc.nat({ max: 60 }))
  .map(([area, n]) => `${area}|${String(n).padStart(3, '0')}`);
const command = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('put' as const), key, row: fc.nat() }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('remove' as const), key }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('removePrefix' as const),
      key: fc.constantFrom('a|', 'b|00', 'ba|', 'x'),
    }),
  },
);
type Command = typeof command extends fc.Arbitrary<infer T> ? T : never;

function applied(table: Table<number>, command: Command): Table<number> {
  if (command.kind === 'put') return put(table, command.key, command.row);
  return command.kind === 'remove' ? remove(table, command.key) : removePrefix(table, command.key);
}

function applyToMap(map: Map<string, number>, command: Command): void {
  if (command.kind === 'put') map.set(command.key, command.row);
  else
    for (const name of [...map.keys()])
      if (command.kind === 'remove' ? name === command.key : name.startsWith(command.key)) map.delete(name);
}

/** Each prefix has rows in several chunks. */
const largeTable = fc
  .array(fc.tuple(key, fc.nat()), { maxLength: 600, size: 'max' })
  .map((rows) => rows.reduce((table, [name, row]) => put(table, name, row), EMPTY_TABLE as Table<number>));

const sorted = (map: Map<string, number>) => [...map].sort(([a], [b]) => (a < b ? -1 : 1));

describe('a table', () => {
  test('is a map with sorted keys', async () => {
    await fc.assert(
      fc.property(fc.array(command, { maxLength: 300 }), (commands) => {
        let table: Table<number> = EMPTY_TABLE;
        const map = new Map<string, number>();
        for (const one of commands) {
          table = applied(table, one);
          applyToMap(map, one);
        }
        const entries = sorted(map);
        expect(keysOf(table)).toEqual(entries.map(([name]) => name));
        expect(scan(table)).toEqual(entries.map(([, row]) => row));
        expect(table.size).toBe(map.size);
        expect(table.chunks.every(({ keys }) => keys.length > 0 && keys.length <= 32)).toBe(true);
        for (const [name, row] of entries) expect(get(table, name)).toBe(row);
        expect(scan(table, 'b|')).toEqual(entries.filter(([name]) => name.startsWith('b|')).map(([, row]) => row));
        expect(scan(table, 'b|', 'b|030')).toEqual(
          entries.filter(([name]) => name.startsWith('b|') && name > 'b|030').map(([, row]) => row),
        );
        expect(groups(table, '|')).toEqual([...new Set(entries.map(([name]) => name.slice(0, name.indexOf('|'))))]);
      }),
      { numRuns: runs(150) },
    );
  });

  test('finds the rows that another version has replaced or removed', async () => {
    await fc.assert(
      fc.property(largeTable, fc.array(command, { maxLength: 20 }), (before, then) => {
        const after = then.reduce(applied, before);
        const pairs = keysOf(before).map((name) => ({ old: get(before, name), now: get(after, name) }));
        expect(changedRows(before, after)).toEqual(pairs.filter(({ old, now }) => old !== now));
      }),
      { numRuns: runs(150) },
    );
  });

  test('gives the last rows of a prefix', async () => {
    await fc.assert(
      fc.property(largeTable, fc.constantFrom('a|', 'b|', 'c|', 'x'), (table, prefix) => {
        const all = scan(table, prefix);
        for (let count = 1; count <= all.length + 1; count++)
          expect(scanLast(table, prefix, count)).toEqual(all.slice(-count));
      }),
      { numRuns: runs(150) },
    );
  });

  test('ends a scan within a chunk of the rows that are enough', async () => {
    await fc.assert(
      fc.property(largeTable, fc.integer({ min: 1, max: 70 }), (table, count) => {
        const found = scan(table, '', 'a|030', ({ length }) => length >= count);
        expect(found.slice(0, count)).toEqual(scan(table, '', 'a|030').slice(0, count));
        expect(found.length).toBeLessThan(count + 32);
      }),
      { numRuns: runs(150) },
    );
  });

  test('shares unchanged chunks, and is the same object when nothing changes', () => {
    let table: Table<number> = EMPTY_TABLE;
    for (let i = 0; i < 1000; i++) table = put(table, String(i).padStart(4, '0'), i);
    const after = put(table, '0500', -1);
    const fresh = after.chunks.filter((chunk) => !table.chunks.includes(chunk));
    expect(fresh).toHaveLength(1);
    expect(put(table, '0500', 500)).toBe(table);
    expect(remove(table, 'none')).toBe(table);
    expect(removePrefix(table, 'x')).toBe(table);
  });
});

describe('tables', () => {
  const key = (i: number) => String(100 + i);
  const filled = (count: number) =>
    Array.from({ length: count }, (_, i) => i).reduce<Table<number>>((table, i) => put(table, key(i), i), EMPTY_TABLE);
  const sizes = ({ chunks }: Table<number>) => chunks.map(({ keys }) => keys.length);

  test('split their chunks as they grow, and join them as they shrink', () => {
    const full = filled(800);
    expect(Math.max(...sizes(full))).toBeLessThan(200);
    const sparse = keysOf(full)
      .filter((_, i) => i % 100 !== 0)
      .toReversed()
      .reduce(remove, full);
    expect(sparse.size).toBe(8);
    expect(sparse.chunks.length).toBeLessThan(8);
  });

  test('have keys in the order of their numbers', () => {
    expect(newsKey('sport', 9) < newsKey('sport', 10)).toBe(true);
    expect(requestsKey(9) < requestsKey(10)).toBe(true);
  });

  const run = (tables: typeof seed, ...statements: Statement[]) =>
    statements.reduce((before, statement) => execute(before.tables, transactionOf(statement), 0, config), {
      tables,
      result: { kind: 'done' },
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
    const { result } = run(seed, { kind: 'assign', area: 'sport', commission: 'a' });
    expect(result).toEqual({ kind: 'located', commission: null, candidates: [] });
  });

  test('with foreign keys have no rows of an area that does not exist', () => {
    const { tables } = run(seed, INSERT.statement, { kind: 'deleteAreaRow', area: 'sport' });
    expect(tables).toEqual({ ...EMPTY_TABLES, users: seed.users, nextNewsId: 2 });
    expect(run(tables, INSERT.statement)).toEqual({ tables, result: { kind: 'refused', reason: 'no such area' } });
  });

  test('forget the answers below the number that the client names, and never go back', () => {
    const send = (tables: typeof seed, number: number, below: number) =>
      execute(tables, { ...INSERT, key: { client: 9, incarnation: 1, number, below } }, 0, config);
    const { tables } = send(send(send(send(seed, 1, 1).tables, 2, 1).tables, 4, 2).tables, 3, 1);
    const [row] = tables.requests.chunks[0].rows;
    expect(row.below).toBe(2);
    expect(row.done.map(({ number }) => number)).toEqual([2, 4, 3]);
    expect([1, 2].map((number) => send(tables, number, 1).result)).toEqual([
      { kind: 'obsolete' },
      { kind: 'published', id: 2 },
    ]);
  });
});
