/**
 * Messages and outcomes of the simulator have a `kind`, but a module may send any value. An object
 * with a `kind` stays as it is; anything else travels as `{ kind, $value }`.
 */
import type { Kinded } from '../../../sim/contract/protocol-types.ts';

/** The kind of `undefined`, such as the response of a handler that returns nothing. */
const EMPTY = '(empty)';

/** The kind of a wrapped value is its `type`, if it has one, as the packets of many libraries do. */
export function toKinded(value: unknown, defaultKind: string): Kinded {
  if (value === undefined) return { kind: EMPTY };
  const { kind, type } = (value ?? {}) as { kind?: unknown; type?: unknown };
  if (typeof kind === 'string') return value as Kinded;
  return { kind: typeof type === 'string' ? type : defaultKind, $value: value } as Kinded;
}

export function fromKinded(kinded: Kinded): unknown {
  if (kinded.kind === EMPTY) return undefined;
  return '$value' in kinded ? kinded.$value : kinded;
}
