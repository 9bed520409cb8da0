import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Kinded } from '../../sim/contract/protocol-types.ts';
import { Columns, type ColumnsState, concatValues } from '../../sim/engine/measure/columns.ts';
import { History } from '../../sim/engine/measure/history.ts';
import type { Judge, ProtocolTypes, World } from '../../sim/index.ts';

interface ShopTypes extends ProtocolTypes {
  Operation: Kinded & { readonly item: number };
  Outcome: Kinded & { readonly item: number };
}

/** A customer should get what was asked for. */
const judge: Judge<ShopTypes, unknown> = {
  init: () => 0,
  observe: (judged) => judged,
  verdict: (_judged, _atStart, { operation, outcome }) => ({
    verdict: operation.item === outcome?.item ? 'right' : 'wrong',
    measures: { item: operation.item },
  }),
  verdicts: { right: { good: true, description: '' }, wrong: { good: false, description: '' } },
};

/** A shop in which each sale takes as many microseconds as the number of its item. */
class Shop {
  readonly history: History<ShopTypes>;
  private nowUs = 0;

  constructor(measureFromUs?: number, keepFirst?: number) {
    this.history = new History(judge, measureFromUs, keepFirst);
  }

  ask(item: number, customer = 0): number {
    return this.history.begin({ kind: 'buy', item }, customer, this.nowUs, 0, null).id;
  }

  sell(item: number, got = item): void {
    const id = this.ask(item);
    this.nowUs += item;
    this.history.complete(id, { kind: 'sold', item: got }, this.nowUs, null, {} as World<ShopTypes>);
  }

  /** All that there is to see of it, copied. */
  look() {
    const { records, length, skipped, latencies, warmUp, measures } = this.history;
    return structuredClone([records, length, skipped, listsIn(latencies), listsIn(warmUp), listsIn(measures)]);
  }
}

function listsIn(columns: Columns): Readonly<Record<string, readonly number[]>> {
  return Object.fromEntries(columns.all.map((column) => [column.name, [...concatValues([column])]]));
}

describe('the history', () => {
  test('of one branch does not change after a run has tried another branch', () => {
    const shop = new Shop();
    const { history } = shop;
    const sell = (from: number, to: number) => {
      for (let item = from; item < to; item++) shop.sell(item);
    };
    sell(0, 300);
    shop.ask(1, 7);
    const fork = history.snapshot();
    const atFork = shop.look();

    sell(300, 600);
    expect(history.abort(7, 99_999)).toHaveLength(1);
    history.skipped.buy = 1;
    const first = history.snapshot();
    const afterFirst = shop.look();

    history.restore(fork);
    expect(shop.look()).toEqual(atFork);
    for (let i = 0; i < 400; i++) shop.sell(5, 6);
    expect(history.countEnded('buy', 'wrong')).toBe(400);

    history.restore(first);
    expect(shop.look()).toEqual(afterFirst);
    history.restore(fork);
    expect(shop.look()).toEqual(atFork);
  });

  test('of a long run keeps full records of wrong answers and a sample, and counts all operations', () => {
    const shop = new Shop(0, 3);
    for (let id = 0; id < 1_000; id++) shop.sell(id, id % 333 === 0 ? -1 : id);
    const kept = shop.history.records.map(({ id }) => id);
    expect(kept).toEqual([0, 1, 2, 100, 200, 300, 333, 400, 500, 600, 666, 700, 800, 900, 999]);
    expect(shop.history.countEnded('buy', 'right')).toBe(996);
    expect(shop.history.countEnded('buy')).toBe(1_000);
  });

  test('measures operations after the warm-up, and only counts earlier ones', () => {
    const shop = new Shop(10);
    for (const item of [4, 8, 6, 2]) shop.sell(item);
    expect(listsIn(shop.history.latencies)).toEqual({ right: [6, 2] });
    expect(listsIn(shop.history.measures)).toEqual({ item: [6, 2] });
    expect(listsIn(shop.history.warmUp)).toEqual({ right: [4, 8] });
  });
});

test('columns and plain lists agree after any snapshots and restores', () => {
  const command = fc.oneof(
    fc.record({ push: fc.nat(1_500), to: fc.constantFrom('a', 'b', 'c') }),
    fc.constant('save' as const),
    fc.record({ restore: fc.nat(5) }),
  );
  fc.assert(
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
  );
});
