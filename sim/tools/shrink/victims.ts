/**
 * Removes needless victims: from the targets of a fault, and from the sides of a partition. A range,
 * a role, `all` or `any 8` is first written out as the names that it meant in the run.
 */

import type { Address } from '../../contract/protocol-types.ts';
import type { System } from '../../contract/system.ts';
import type { World } from '../../contract/world.ts';
import { endsFaults, FAULTS } from '../../faults/kinds.ts';
import { actionLabel, toScriptEntry } from '../../scenario/label.ts';
import type { Action, Selector } from '../../scenario/plan.ts';
import { hasRest } from '../../scenario/selector.ts';
import type { RawMap } from '../../scenario/syntax/raw.ts';
import { planFromRaw } from '../runs/run.ts';
import type { HasTime } from '../runs/time-limit.ts';
import type { FailingScenario } from './candidate.ts';
import { sublists } from './smaller.ts';
import { recordTargets, withActions } from './targets.ts';

/** @throws OutOfTime */
export function* fewerVictims(
  { scenario, failure }: FailingScenario,
  systems: ReadonlyMap<string, System>,
  hasTime: HasTime,
): Generator<RawMap> {
  const plan = planFromRaw(scenario, systems);
  const isMeant = (action: Action) => Object.hasOwn(FAULTS, action.kind) && listSelectors(action).length > 0;
  if (!plan.actions.some(({ action }) => isMeant(action))) return;
  const played = recordTargets(plan, failure.us, hasTime, isWrittenOut);
  // All are written out at once: draws share a stream, and a restart must be seen to end its crash.
  const isRenamed = ([index, action]: readonly [number, Action]) =>
    isMeant(action) && actionLabel(action) !== actionLabel(plan.actions[index].action);
  const named = [...played].filter(isRenamed);
  for (const [index, action] of played) {
    if (!isMeant(action)) continue;
    for (const smaller of withFewerTargets(action))
      yield withActions(scenario, plan, new Map(named).set(index, smaller), (_, each) => toScriptEntry(each));
  }
}

/** `rest` and a host are clearer than names. So is a word for all links, or for all that recover. */
function isWrittenOut(selector: Selector, action: Action, chosen: readonly Address[], world: World): boolean {
  const [term, ...others] = selector;
  if (hasRest(selector)) return false;
  if (others.length > 0 || term.kind === 'any' || term.kind === 'range') return true;
  if (chosen.length < 2 || 'from' in action || endsFaults(action.kind)) return false;
  return term.kind !== 'name' || chosen.some((address) => world.process(address).host !== term.name);
}

function listSelectors(action: Action): readonly Selector[] {
  if ('who' in action) return [action.who];
  if ('sides' in action) return action.sides;
  return 'from' in action ? [action.from, action.to] : [];
}

function* withFewerTargets(action: Action): Generator<Action> {
  const fewer = (selector: Selector) => (selector.length > 1 ? sublists(selector) : []);
  if ('who' in action) for (const who of fewer(action.who)) yield { ...action, who };
  if ('from' in action) {
    for (const from of fewer(action.from)) yield { ...action, from };
    for (const to of fewer(action.to)) yield { ...action, to };
  }
  if (!('sides' in action)) return;
  const { sides } = action;
  if (sides.length > 2) for (const index of sides.keys()) yield { ...action, sides: sides.toSpliced(index, 1) };
  for (const [index, side] of sides.entries())
    for (const smaller of fewer(side)) yield { ...action, sides: sides.with(index, smaller) };
}
