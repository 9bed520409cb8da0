/** What a live log compares: the behaviour of a step, and nothing that is private to a process. */
import type { Effect } from '../contract/effect.ts';
import { hashText } from './fingerprint.ts';

/** Covers messages, timers, saved data and results. Leaves out notes and the tags of requests. */
export function hashEffects(effects: readonly Effect[]): number {
  const visible = effects.filter(({ kind }) => kind !== 'note');
  return hashText(toCanonicalJson(visible.map(({ kind, target, value, us, name }) => [kind, target, value, us, name])));
}

/** A tag and the fields of a timer only return to their own process. `name` has the timer's kind. */
export function omitPrivateData({ kind, target, value, us, name }: Effect): Effect {
  return { kind, target, value: kind === 'setTimer' ? null : value, tag: null, us, name };
}

/** JSON that does not depend on the order of keys. */
export function toCanonicalJson(value: unknown): string {
  return JSON.stringify(value, (_key, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}
