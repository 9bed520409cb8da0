import { expect } from 'vitest';
import { createBatchPut, find, findMissing, put, retain, without } from '../../../protocols/gossip/by-origin.ts';
import { deepFreeze } from '../../../sim/engine/processes/freeze.ts';
import { fc, test as property } from '../../support/property.ts';

const operation = fc.oneof(
  fc.record({ kind: fc.constant('put' as const), origin: fc.nat(8), value: fc.nat() }),
  fc.record({ kind: fc.constant('without' as const), origin: fc.nat(8) }),
  fc.record({ kind: fc.constant('keep' as const), origin: fc.nat(8) }),
);

property.prop([fc.array(operation, { maxLength: 40 })])('a table by origin is a sorted map', (operations) => {
  interface Row {
    readonly origin: number;
    readonly value: number;
  }
  let table: readonly Row[] = [];
  const model = new Map<number, Row>();
  for (const one of operations) {
    const before = deepFreeze(table);
    if (one.kind === 'put') {
      const row = { origin: one.origin, value: one.value };
      table = put(table, row);
      model.set(one.origin, row);
    } else if (one.kind === 'without') {
      table = without(table, one.origin);
      if (!model.delete(one.origin)) expect(table).toBe(before);
    } else {
      table = retain(table, ({ origin }) => origin < one.origin);
      for (const origin of [...model.keys()]) if (origin >= one.origin) model.delete(origin);
      if (table.length === before.length) expect(table).toBe(before);
    }
    expect(table).toEqual([...model.values()].sort((a, b) => a.origin - b.origin));
    for (let origin = 0; origin <= 8; origin++) expect(find(table, origin)).toBe(model.get(origin));
  }
});

property.prop([fc.array(fc.boolean())])('the missing elements are those that a part of the table lacks', (isKept) => {
  const table = isKept.map((_, origin) => ({ origin }));
  const part = table.filter(({ origin }) => isKept[origin]);
  expect(findMissing(part, table)).toEqual(table.filter(({ origin }) => !isKept[origin]));
});

const rows = fc.array(fc.record({ origin: fc.nat(8), value: fc.nat() }));

// A user's modification may leave the table unsorted, and its recordings must still replay.
property.prop([rows, rows])('a batch equals single puts, and leaves the first table unchanged', (table, changes) => {
  expect(changes.reduce(createBatchPut(), deepFreeze(table))).toEqual(changes.reduce(put, table));
});
