/**
 * Derives the defaults once for runs that are compared. If each run derived its own, a study of packet
 * loss would also vary the timeouts, and could find that loss prevents false suspicions.
 */

import { findBase } from '../contract/modification.ts';
import type { DefaultSetting } from '../contract/system.ts';
import { FROM_COMPARISON } from './common-names.ts';
import { isAccepted } from './default-timeouts.ts';
import type { Plan } from './plan.ts';
import { setupOf } from './plan-of.ts';
import { describeDerived, formatDefault, listDerived } from './setting-notes.ts';

export interface SharedDefaults {
  /** For each plan: the overrides with which to load it again, such as `config.rpcTimeout=2s`. */
  readonly overrides: readonly (readonly string[])[];
  /** Sentences that name the derived defaults; none if nothing was derived. */
  readonly lines: readonly string[];
}

/** Values by the keys of `config`. */
type Chosen = ReadonlyMap<string, DefaultSetting>;

/**
 * All plans of one system get the largest value that any of them derives, and that all of them
 * accept. A plan that writes a setting keeps it. What a variant chooses, such as a strategy, is not shared.
 */
export function shareDefaults(plans: readonly Plan[]): SharedDefaults {
  // A modified system has the settings of its base.
  const groups = [...Map.groupBy(plans, ({ system }) => findBase(system))];
  const overrides = new Map<Plan, readonly string[]>();
  const lines = groups.flatMap(([name, same]) => {
    const { chosen, unshared } = chooseValues(same);
    const keys = listKeysToWrite(same, chosen);
    for (const plan of same) overrides.set(plan, toOverrides(plan, chosen, keys));
    const runs = groups.length > 1 ? `runs of ${name}` : 'runs';
    const derived = listDerived([...chosen.values()]);
    return [
      ...(derived.length > 0 ? [`Derived defaults, the same for all ${runs}: ${describeDerived(derived)}.`] : []),
      ...(unshared.length > 0 ? [`Derived defaults that differ between the ${runs}: ${unshared.join('; ')}.`] : []),
    ];
  });
  return { overrides: plans.map((plan) => overrides.get(plan) ?? []), lines };
}

const listDefaults = ({ configInputs }: Plan) => configInputs?.defaults ?? [];

/** @returns the shared values, and a description of each default that has none. */
function chooseValues(plans: readonly Plan[]): { readonly chosen: Chosen; readonly unshared: readonly string[] } {
  const chosen = new Map<string, DefaultSetting>();
  const unshared: string[] = [];
  const byKey = Map.groupBy(plans.flatMap(listDefaults), ({ key }) => key);
  // The longest comes first, because a period must stay longer than the timeout within it.
  for (const [key, all] of [...byKey].map(sortValues).sort(([, a], [, b]) => compareValues(a[0], b[0]))) {
    const reasons = all.flatMap((each) => each.from ?? []);
    const from = reasons.find((reason) => reason !== FROM_COMPARISON) ?? reasons.at(0);
    if (from === undefined) continue;
    const values = [...Map.groupBy(all, ({ value }) => value).values()].map(([first]) => ({ ...first, from }));
    if (from === FROM_COMPARISON && values.length === 1) continue;
    const suitsAll = (each: DefaultSetting) =>
      typeof each.value === 'number' &&
      from !== FROM_COMPARISON &&
      plans.every((plan) => accepts(plan, new Map(chosen).set(key, each)));
    const shared = values.length === 1 ? values[0] : values.find(suitsAll);
    if (shared === undefined)
      unshared.push(`config.${key} is ${values.map(formatDefault).join(' or ')} (from ${from})`);
    else chosen.set(key, shared);
  }
  return { chosen, unshared };
}

function sortValues([key, all]: readonly [string, readonly DefaultSetting[]]) {
  return [key, all.toSorted(compareValues)] as const;
}

/** Larger numbers come first, and words last. */
function compareValues(one: DefaultSetting, other: DefaultSetting): number {
  const rank = ({ value }: DefaultSetting) => (typeof value === 'number' ? value : -1);
  return rank(other) - rank(one);
}

function accepts(plan: Plan, chosen: Chosen): boolean {
  const { system, configInputs } = plan;
  const values = Object.fromEntries(selectOwn(plan, chosen).map(({ key, value }) => [key, value]));
  const configure = (settings: object) => system.configure(settings, configInputs?.traits ?? {}, setupOf(system, plan));
  return isAccepted({ ...(configInputs?.settings as object), ...values }, configure);
}

/** Those of the values that this plan leaves to their defaults. */
function selectOwn(plan: Plan, chosen: Chosen): readonly DefaultSetting[] {
  return listDefaults(plan).flatMap(({ key }) => chosen.get(key) ?? []);
}

/**
 * The settings in which the plans differ. Timeouts grow only together, so if one of them is written,
 * the others must be written too.
 */
function listKeysToWrite(plans: readonly Plan[], chosen: Chosen): ReadonlySet<string> {
  const differs = ({ key, value }: DefaultSetting) => chosen.has(key) && chosen.get(key)?.value !== value;
  const keys = plans.flatMap(listDefaults).flatMap((each) => (differs(each) ? each.key : []));
  const timeouts = new Set(plans.flatMap(({ configInputs }) => Object.keys(configInputs?.fittedTimeouts ?? {})));
  return new Set(keys.some((key) => timeouts.has(key)) ? [...keys, ...timeouts] : keys);
}

function toOverrides(plan: Plan, chosen: Chosen, keys: ReadonlySet<string>): readonly string[] {
  return selectOwn(plan, chosen)
    .filter(({ key }) => keys.has(key))
    .map((each) => `config.${each.key}=${formatDefault(each)}`);
}
