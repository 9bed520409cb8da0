/**
 * For tools that run a scenario again with only some of its expectations. Each must keep its verdict.
 *
 * `progress` checks the error budget, or else `correct results`. So if a tool drops `progress`, the
 * other property would inherit the budget, with another settling time. The budget then becomes 100%:
 * to remove it would bring back the rule that each failed operation needs an excuse.
 */
import { mapValues } from '../base/collections.ts';
import { CORRECT_RESULTS } from '../contract/correct-results.ts';
import { PROGRESS } from '../contract/progress.ts';
import type { Expectation, Plan } from './plan.ts';
import { entriesOf, isRawMap, type RawMap, withKey } from './syntax/raw.ts';

export function replaceExpectations(plan: Plan, expect: readonly Expectation[]): Plan {
  const { errorBudget } = plan;
  const [before, after] = [plan.expect, expect].map((all) => all.map(({ subject }) => subject.name));
  if (errorBudget === undefined || !inheritsBudget(before, after)) return { ...plan, expect };
  const lift = (share: number | undefined) => (share === undefined ? undefined : 1);
  return { ...plan, expect, errorBudget: typeof errorBudget === 'number' ? 1 : mapValues(errorBudget, lift) };
}

/** The same for the text of a scenario. */
export function replaceRawExpectations(scenario: RawMap, expect: readonly RawMap[]): RawMap {
  const { errorBudget } = scenario;
  const [before, after] = [entriesOf(scenario, 'expect'), expect].map((all) => all.flatMap(Object.keys));
  const replaced = withKey(scenario, 'expect', expect);
  if (errorBudget === undefined || !inheritsBudget(before, after)) return replaced;
  return withKey(replaced, 'errorBudget', isRawMap(errorBudget) ? mapValues(errorBudget, () => '100%') : '100%');
}

function inheritsBudget(before: readonly string[], after: readonly string[]): boolean {
  const checksBudget = (names: readonly string[]) => names.includes(CORRECT_RESULTS) && !names.includes(PROGRESS);
  return checksBudget(after) && !checksBudget(before);
}
