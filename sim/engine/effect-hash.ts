/**
 * Hashes of the effects of a step, which a live log compares. None covers notes or tags.
 *
 * None covers the state either. A run on real sockets cannot be recorded again, so its log must
 * still replay after a refactoring of the state. The price is that an impure handler is noticed only
 * when an effect differs.
 */

import { hashText } from '../base/hash.ts';
import type { Effect } from '../contract/effect.ts';
import type { Kinded } from '../contract/protocol-types.ts';

/** Covers messages, timers, saved data and results, so it suits only the code that made it. */
export function hashEffects(effects: readonly Effect[]): number {
  const visible = effects.filter(({ kind }) => kind !== 'note');
  return hashText(toCanonicalJson(visible.map(({ kind, target, value, us, name }) => [kind, target, value, us, name])));
}

/**
 * The hash for a stored log, which must survive a refactoring. Saved data shows in the behaviour
 * after a restart, and `recording/results.ts` covers the fields of results.
 */
export function hashBehaviour(effects: readonly Effect[]): number {
  return hashEffects(
    effects.map((effect) => {
      if (effect.kind === 'save') return { ...effect, value: null };
      if (effect.kind === 'complete') return { ...effect, value: (effect.value as Kinded | null)?.kind };
      return omitPrivateData(effect);
    }),
  );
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
