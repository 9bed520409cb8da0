import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { AppendLog } from '../../../sim/base/append-log.ts';
import { indices } from '../../../sim/base/collections.ts';
import { Column, Columns, type ColumnsState, concatValues, countValues } from '../../../sim/base/columns.ts';
import { runs } from '../../support/long.ts';

function listsIn(columns: Columns): Readonly<Record<string, readonly number[]>> {
  return Object.fromEntries(columns.all.map((column) => [column.name, [...concatValues([column])]]));
}

test('columns and plain lists agree after any snapshots and restores', async () => {
  const command = fc.oneof(
    fc.record({ push: fc.nat(1_500), to: fc.constantFrom('a', 'b', 'c') }),
    fc.constant('save' as const),
    fc.record({ restore: fc.nat(5) }),
  );
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 20, size: 'max' }), (commands) => {
      const columns = new Columns();
      let lists: Readonly<Record<string, readonly number[]>> = {};
      const saved: { state: ColumnsState; lists: typeof lists }[] = [];
      for (const [i, each] of commands.entries()) {
        if (each === 'save') saved.push({ state: columns.snapshot(), lists });
        else if ('push' in each) {
          const numbers = Array.from({ length: each.push + 1 }, (_, n) => n + i / 100);
          for (const number of numbers) columns.push('buy', each.to, number);
          lists = { ...lists, [each.to]: [...(lists[each.to] ?? []), ...numbers] };
        } else if (saved.length > 0) {
          const to = saved[each.restore % saved.length];
          columns.restore(to.state);
          lists = to.lists;
        }
        expect(Object.entries(listsIn(columns))).toEqual(Object.entries(lists));
      }
    }),
    { numRuns: runs(60) },
  );
});

test.each([0, 1, 1_023, 1_024, 1_025])('a branch after %d numbers does not change those of another', (count) => {
  const columns = new Columns();
  const log = new AppendLog<number>();
  const push = (...numbers: readonly number[]) => {
    for (const number of numbers) {
      columns.push('ask', 'hops', number);
      log.push(number);
    }
    return [columns.snapshot(), log.snapshot()] as const;
  };
  const restore = (saved: ReturnType<typeof push>) => {
    columns.restore(saved[0]);
    log.restore(saved[1]);
    expect(countValues(columns.all)).toEqual(log.items.length);
    expect([...concatValues(columns.all)].join()).toEqual(log.items.join());
    return log.items.join();
  };
  const fork = push(...indices(count));
  const first = push(-1, -2);
  restore(fork);
  const second = push(-3);
  const withMore = (...more: readonly number[]) => [...indices(count), ...more].join();
  expect([first, second, fork].map(restore)).toEqual([withMore(-1, -2), withMore(-3), withMore()]);
});

test.each([
  [255, 1],
  [256, 4],
  [2 ** 32 - 1, 4],
  [2 ** 32, 8],
  [0.5, 8],
  [-1, 8],
  [-0, 8],
])('a thousand numbers keep %d exactly, in %d bytes each', (largest, bytes) => {
  const column = new Column('ask', 'hops');
  const numbers = [...indices(1_023).map((n) => n % 7), largest];
  for (const number of numbers) column.push(number);
  expect([...concatValues([column])]).toEqual(numbers);
  expect(column.parts().map(({ byteLength }) => byteLength)).toEqual([1_024 * bytes]);
});

test('a branch keeps a fraction where another branch has only counts', () => {
  const column = new Column('ask', 'hops');
  column.push(1);
  const fork = column.snapshot();
  for (const _ of indices(2_000)) column.push(2);
  column.restore(fork);
  column.push(0.5);
  expect([...concatValues([column])]).toEqual([1, 0.5]);
});
