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
