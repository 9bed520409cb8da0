/** The scenario as written: a hunt runs it beside its variations, and `shrink` begins with it. */

import { type HuntSettings, hunt } from '../../scenario/language/hunt.ts';
import { toNormalForm } from '../../scenario/normal-form.ts';
import type { Plan } from '../../scenario/plan.ts';
import { disturbanceEnds } from '../../scenario/planning/actions.ts';
import { replaceRawExpectations } from '../../scenario/replace-expectations.ts';
import { asRawMap, durationText, entriesOf, type RawMap, withKey } from '../../scenario/syntax/raw.ts';

/**
 * The normal form without what only a hunt uses. If all faults are under `hunt:`, the deadlines after
 * the last fault go with them: a plain run has no fault to count from.
 * @param plan the plan of the same scenario.
 */
export function scenarioAsWritten(written: RawMap, plan: Plan): RawMap {
  const scenario = toNormalForm(written, plan);
  const ranges = shrinkRanges(hunt.parse(scenario.hunt ?? {}));
  const { postponed } = asRawMap(scenario.hunt);
  const plain = withKey(scenario, 'hunt', postponed === undefined ? ranges : { ...ranges, postponed });
  if (!hasOnlyHuntFaults(scenario, plan)) return plain;
  const countsFromFault = (text: unknown) => typeof text === 'string' && /last\s+fault\s*$/.test(text);
  const kept = entriesOf(plain, 'expect').filter((entry) => !Object.values(entry).some(countsFromFault));
  return replaceRawExpectations(plain, kept);
}

/** Whether there are faults under `hunt:`, and a plain run has neither faults nor churn. */
export function hasOnlyHuntFaults(scenario: RawMap, plan: Plan): boolean {
  const faults = entriesOf(asRawMap(scenario.hunt), 'faults');
  return faults.length > 0 && disturbanceEnds(plan).length + plan.churn.length === 0;
}

/**
 * The ranges of `hunt:` that also hold for smaller scenarios. A single value may become smaller, as
 * in a scenario.
 */
export function shrinkRanges({ nodes, participants, latency }: HuntSettings): RawMap | undefined {
  const isRange = (range: readonly [number, number] | undefined) => range !== undefined && range[0] < range[1];
  const ranges = {
    ...(isRange(nodes) ? { nodes } : {}),
    ...(participants ? { participants } : {}),
    ...(isRange(latency) ? { latency: latency?.map(durationText) } : {}),
  };
  return Object.keys(ranges).length === 0 ? undefined : ranges;
}
