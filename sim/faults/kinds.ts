/** Types and names that follow from the list of faults. */
import type { Fault } from './fault.ts';
import * as list from './index.ts';

type Faults = typeof list;

/** A fault in a plan or a recording: its kind with its arguments. */
export type FaultAction = {
  [Kind in keyof Faults]: { readonly kind: Kind } & (Faults[Kind] extends Fault<infer Args> ? Readonly<Args> : never);
}[keyof Faults];

/** Sorted, because tools order a module's exports differently. */
export const FAULTS: Readonly<Record<string, Fault<unknown>>> = Object.fromEntries(
  Object.entries<Fault<unknown>>(list).sort(([a], [b]) => (a < b ? -1 : 1)),
);

/** The faults that a search can be given by a name, each with its kind. `join` is the only other name. */
export const NAMED_FAULTS = Object.fromEntries(
  Object.entries(FAULTS).flatMap(([kind, { named = {} }]) =>
    Object.entries(named).map(([name, draw]) => [name, { kind, draw }] as const),
  ),
);

export function isFault(action: { readonly kind: string }): action is FaultAction {
  return Object.hasOwn(FAULTS, action.kind);
}

/** Whether this kind of action ends faults, as `heal` does. */
export function endsFaults(kind: string): boolean {
  return Object.values(FAULTS).some(({ endedBy }) => endedBy === kind);
}

export function stopsProcess(kind: string): boolean {
  return FAULTS[kind]?.stopsProcess === true;
}

/** How long a fault lasts; null if it does not end by itself. */
export function ownDurationUs(action: { readonly kind: string }): number | null {
  const field = FAULTS[action.kind]?.duration?.field;
  return field === undefined ? null : Reflect.get(action, field);
}

/** How long an action may wait for its moment and then lasts. A part without a limit counts as 0. */
export function timeToEndUs(action: { readonly kind: string }): number {
  return (FAULTS[action.kind]?.waitUs?.(action) ?? 0) + (ownDurationUs(action) ?? 0);
}
