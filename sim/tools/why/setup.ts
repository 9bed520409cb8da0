/** Configures the system of a changed plan again, as the loader would for the changed file. */
import { SetupError } from '../../contract/setup-error.ts';
import type { Traits } from '../../contract/system.ts';
import type { Plan } from '../../scenario/plan.ts';
import { setupOf } from '../../scenario/plan-of.ts';
import { findDifferences } from '../compare/differences.ts';

export type Trait = readonly [name: string, value: Traits[string]];

/** Null if the system refuses them. */
export function withTraits(plan: Plan, traits: readonly Trait[]): Plan | null {
  try {
    return {
      ...plan,
      config: plan.system.configure(
        plan.configInputs?.settings,
        { ...plan.configInputs?.traits, ...Object.fromEntries(traits) },
        setupOf(plan.system, plan),
      ),
    };
  } catch (error) {
    if (error instanceof SetupError) return null;
    throw error;
  }
}

/** A system may have derived its configuration from an entry of `before` that the plan lacks. Null if it refuses the plan. */
export function setUpAgain(plan: Plan, before: Plan): Plan | null {
  const [old, now] = [before, plan].map((each) => setupOf(plan.system, each));
  return plan.configInputs === undefined || findDifferences(old, now, 1).length === 0 ? plan : withTraits(plan, []);
}
