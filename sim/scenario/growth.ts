/** Whether a scenario asks for new processes. Only checks of its input may depend on that. */
import type { Action, ChurnPlan } from './plan.ts';

interface Entries {
  readonly actions?: readonly { readonly action: Action }[];
  readonly faultRates?: readonly { readonly action: Action }[];
  readonly churn?: readonly Partial<ChurnPlan>[];
}

export function mayGrow({ actions = [], faultRates = [], churn = [] }: Entries): boolean {
  return (
    [...actions, ...faultRates].some(({ action: { kind } }) => kind === 'join' || kind === 'scale') ||
    churn.some(({ joinsPerSecond = 0, sessions }) => joinsPerSecond > 0 || sessions?.return === false)
  );
}
