/**
 * Compares the effects of each step in two versions of the code. Equal fingerprints do not prove a
 * refactoring right: they cover neither the contents of messages nor timers that never fire.
 */
import type { Effect } from '../../contract/effect.ts';
import { omitPrivateData } from '../../engine/effect-hash.ts';
import { type Difference, findDifferences } from './differences.ts';
import { Lockstep, type Side, toPlayable } from './lockstep.ts';
import type { MakeRun } from './states.ts';

/** Stops at the first step with another event, or with other effects. */
export function compareEffects(left: MakeRun, right: MakeRun, untilUs = Infinity): Lockstep {
  const agree = (one: Side, other: Side) => findEffectDifferences(one, other).length === 0;
  return new Lockstep(toPlayable(left), toPlayable(right), untilUs, agree);
}

/** How the first unequal effect of the last step differs. Each path begins with the effect's kind. */
export function findEffectDifferences(left: Side, right: Side): readonly Difference[] {
  const [one, other] = [listCompared(left), listCompared(right)];
  for (let i = 0; i < Math.max(one.length, other.length); i++) {
    const found = findDifferences(one[i], other[i], undefined, (one[i] ?? other[i]).kind);
    if (found.length > 0) return found;
  }
  return [];
}

/** A note with a `kind` is an input of the judge. A note that is a text is only wording. */
function listCompared({ effects }: Side): readonly Effect[] {
  return effects.flatMap(({ effect }) =>
    effect.kind === 'note' && typeof effect.value === 'string' ? [] : omitPrivateData(effect),
  );
}
