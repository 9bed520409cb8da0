/** Finds the traits of a system that would have prevented a failure. */
import { SetupError, type Traits } from '../contract/system.ts';
import type { Plan } from '../scenario/plan.ts';
import { setupOf } from '../scenario/plan-of.ts';
import { DELAY_SEEDS, minimizeSubset } from './causes.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import type { Pausable } from './question.ts';

export type Trait = readonly [name: string, value: Traits[string]];

/**
 * These variants say which value of a trait fixes its design flaw. The other value may prevent a
 * failure too, but is not a fix.
 */
const FIXED_VARIANTS = ['cured', 'hardened', 'correct'];

/** One trait, or the fewest that prevent it together. Empty if none is known. */
export function* findFix(runner: CounterfactualRunner): Pausable<readonly Trait[]> {
  const { plan, question, fromUs } = runner;
  // A run with other traits must be played from the start.
  if (fromUs > 0 || question.kind === 'message') return [];
  const failed = question.kind === 'answer' ? question.record.judgement?.verdict : question.name;
  const { variants, flaws } = plan.system;
  const corrected = Object.keys(variants).filter((name) => FIXED_VARIANTS.includes(name));
  const tried = flaws === undefined || corrected.length === 0 ? Object.keys(variants) : corrected;
  const others = tried.flatMap((name) => Object.entries(variants[name].traits));
  const traits = [
    ...new Map(others.filter(([name, value]) => plan.made !== undefined && value !== plan.made.traits[name])),
  ];
  const suspects =
    flaws === undefined
      ? traits
      : Object.entries(flaws).flatMap(([kind, { breaks }]) =>
          traits.filter(([name]) => name === kind && breaks.includes(failed ?? '')),
        );
  for (const trait of suspects) if (yield* prevents([trait], runner)) return [trait];
  if (suspects.length < 2 || !(yield* prevents(suspects, runner))) return [];
  return yield* minimizeSubset(suspects, (some) => prevents(some, runner));
}

/** Checks with the recorded draws, with perturbed delays, and with fresh draws as a user would. */
function* prevents(traits: readonly Trait[], runner: CounterfactualRunner): Pausable<boolean> {
  const plan = withTraits(runner.plan, traits);
  if (plan === null || (yield* runner.rerun({}, 0, plan)) !== 'holds') return false;
  for (const seed of DELAY_SEEDS)
    if ((yield* runner.rerun({ delays: { fromUs: 0, seed } }, 0, plan)) === 'fails') return false;
  return (yield* runner.rerunWithInjections({ afterEvent: 0, actions: [] }, plan)) !== 'fails';
}

/** Null if the system refuses them. */
function withTraits(plan: Plan, traits: readonly Trait[]): Plan | null {
  try {
    return {
      ...plan,
      config: plan.system.configure(
        plan.made?.settings,
        { ...plan.made?.traits, ...Object.fromEntries(traits) },
        setupOf(plan.system, plan),
      ),
    };
  } catch (error) {
    if (error instanceof SetupError) return null;
    throw error;
  }
}
