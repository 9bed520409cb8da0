import { toJson } from '../base/flow-style.ts';
import type { Kinded } from '../contract/protocol-types.ts';

/** A note as logs and traces need it, with a kind. A text is its own kind. */
export function kindedNote(note: unknown): Kinded {
  if (typeof note !== 'object' || note === null) return { kind: String(note) };
  if (typeof (note as Kinded).kind === 'string') return note as Kinded;
  return Array.isArray(note) ? { kind: toJson(note) } : { ...note, kind: 'note' };
}
