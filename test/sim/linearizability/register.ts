import * as fc from 'fast-check';
import { indices } from '../../../sim/base/collections.ts';
import type { IdentifiedEntry } from '../../../sim/linearizability/incremental.ts';
import type { SequentialModel } from '../../../sim/linearizability/model.ts';

export type Operation = { readonly kind: 'read' | 'write' | 'append'; readonly value: number; readonly key: string };
export type Outcome = { readonly kind: 'done'; readonly value: number };
export type Model = SequentialModel<number, Operation, Outcome>;
export type Item = IdentifiedEntry<Operation, Outcome>;

/** A register that counts its steps. To append is to add a digit, so each order leads to another state. */
export function register(parts: Partial<Model> = {}): Model & { steps: number } {
  return {
    steps: 0,
    initial: 0,
    step(state, { kind, value }, outcome) {
      this.steps++;
      if (kind === 'read') return outcome === null || outcome.value === state ? state : null;
      return kind === 'write' ? value : 10 * state + value;
    },
    key: String,
    part: ({ key }) => key,
    reads: ({ kind }) => kind === 'read',
    ...parts,
  };
}

export function item(
  id: number,
  kind: Operation['kind'],
  value: number,
  start: number,
  end: number | null,
  key = '',
): Item {
  return { id, operation: { kind, value, key }, outcome: end === null ? null : { kind: 'done', value }, start, end };
}

/** Appends at the same time, and a read that no order explains. */
export const tangle = (count: number, key = '') => [
  ...indices(count).map((id) => item(id, 'append', id + 1, 10, 20, key)),
  item(count, 'read', -1, 30, 40, key),
];

/** Up to 13 overlapping reads and writes; some never end, and some come with a guess of their time. */
export function anyHistory(keys: readonly string[]): fc.Arbitrary<readonly Item[]> {
  const entry = fc.record({
    kind: fc.constantFrom('read', 'write', 'write'),
    value: fc.nat(2),
    start: fc.nat(11),
    length: fc.option(fc.nat(7), { freq: 4 }),
    key: fc.constantFrom(...keys),
    hasGuess: fc.boolean(),
  });
  return fc.array(entry, { minLength: 2, maxLength: 13 }).map((entries) =>
    entries.map(({ kind, value, start, length, key, hasGuess }, id) => ({
      ...item(id, kind, value, start, length === null ? null : start + length, key),
      guess: hasGuess ? start + 1 : null,
    })),
  );
}

/** Whether the order has each of these operations that has ended, respects real time, and explains all outcomes. */
export function isValidOrder(order: readonly Item[], history: readonly Item[]): boolean {
  const model = register();
  const ids = new Set(order.map(({ id }) => id));
  let state: number | null = model.initial;
  for (const { operation, outcome } of order) state = state === null ? null : model.step(state, operation, outcome);
  return (
    state !== null &&
    ids.size === order.length &&
    history.every(({ id, end }) => end === null || ids.has(id)) &&
    order.every(({ start }, at) => order.slice(at + 1).every(({ end }) => end === null || end >= start))
  );
}
