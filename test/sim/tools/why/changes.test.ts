import { expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import type { TextContext } from '../../../../sim/steps/text.ts';
import { findFieldChanges, formatChange, tracedFields } from '../../../../sim/tools/why/changes.ts';

const MANY = indices(30);
const record = (id: number, state: string) => ({ id, state, name: `record-${id}` });
/** Too long to be shown in full. */
const entry = (version: number) => ({ origin: 'n1', meta: { title: 'x'.repeat(60), version } });

test.each<[before: unknown, after: unknown, text: string]>([
  [1, 2, 'x 1 → 2'],
  [['a'], [], 'x [a] → []'],
  [undefined, 'two words', 'x (none) → "two words"'],
  [MANY, [...MANY, 30], 'x gains 30'],
  [[...MANY, 7], [...MANY.slice(2), 99], 'x loses [0, 1, 7] and gains 99'],
  [[], ['n3', ...MANY.map(() => null)], 'x gains n3'],
  [[], MANY.map(() => null), 'x now has 30 slots'],
  [MANY, MANY.toReversed(), 'x is reordered'],
  [{ many: MANY, term: 1 }, { many: MANY, term: 2 }, 'x.term 1 → 2'],
  [
    { many: MANY, a: 1, b: 1, c: 1, d: 1, e: 1 },
    { many: MANY, a: 2, b: 2, c: 2, d: 2, e: 2 },
    'x.a 1 → 2; x.b 1 → 2; x.c 1 → 2; x.d 1 → 2; …',
  ],
  [[entry(1), 'a'], [entry(2)], 'x loses [{meta: {version: 1, … and gains {meta: {version: 2, …'],
  [[entry(1)], [entry(1), entry(2)], 'x gains {meta: {version: 2, …'],
  [[record(1, 'open'), record(2, 'open')], [record(1, 'open'), record(2, 'done')], 'x.1.state open → done'],
])('a change from %j to %j reads %s', (before, after, text) => {
  expect(findFieldChanges({ x: before, same: [1] }, { x: after, same: [1] }).map(formatChange)).toEqual([text]);
});

test.each([
  [{}, { a: 1, b: 2 }],
  [{ state: () => ({ a: 1 }) }, { a: 1 }],
  [{ state: () => ({ a: 1 }), traceState: () => ({ b: 2 }) }, { b: 2 }],
  [{ traceState: () => [1] }, { state: [1] }],
])('`traceState`, or else `state`, selects the fields: %#', (describe, fields) => {
  expect(tracedFields({ a: 1, b: 2 }, { system: { describe } } as unknown as TextContext)).toEqual(fields);
});

test('the cost of a change grows only linearly with the length of a list of records', () => {
  const countReads = (length: number) => {
    let reads = 0;
    const ownKeys = (target: object) => {
      reads++;
      return Reflect.ownKeys(target);
    };
    const watch = (value: object) => new Proxy(value, { ownKeys });
    const list = (version: number, count: number) => indices(count).map((id) => watch({ id, ...entry(version) }));
    formatChange({ field: 'x', before: list(1, length), after: list(2, length + 1) });
    return reads;
  };
  expect(countReads(100)).toBeLessThan(15 * countReads(10));
});
