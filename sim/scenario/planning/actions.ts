import type { System } from '../../contract/system.ts';
import { isFault } from '../../faults/kinds.ts';
import { labelOf } from '../label.ts';
import { WHEN_KEYS } from '../language/actions.ts';
import type { Action, FaultRate, Selector, TimedAction } from '../plan.ts';
import type { Path } from '../tree.ts';
import type { Draft } from './draft.ts';

/** An entry of `faults` or `script` after parsing: a time, and one action by its name. */
export interface ActionSettings extends Readonly<Record<string, unknown>> {
  readonly at?: number | undefined;
  readonly 'after-event'?: number | undefined;
  readonly rate?: number | undefined;
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  readonly join?: JoinSettings | undefined;
  readonly scale?: Readonly<Record<string, number>> | undefined;
}

type JoinSettings = number | { readonly count: number };

export interface BuiltActions {
  readonly actions: readonly TimedAction[];
  readonly faultRates: readonly FaultRate[];
}

/** The actions of an entry: several for a `scale` of several groups. */
export function builtActions(entry: ActionSettings, path: Path, system: System, draft: Draft): BuiltActions {
  const kind = kindOf(entry);
  const place = draft.place(path);
  const described = actionsOf(entry, path, system, draft).map((action) => ({
    action,
    label: labelOf(action),
    place,
  }));
  const given = (['at', 'after-event', 'rate'] as const).filter((key) => entry[key] !== undefined);
  if (given.length !== 1) {
    const scripted = path[0] === 'script';
    draft.problems.value(
      path,
      given.length === 0 ? `${kind} without a time` : `${given.join(' and ')}`,
      `exactly one of: at, after-event${scripted ? '' : ', rate'}`,
    );
  }
  for (const key of ['from', 'until'] as const) {
    if (entry[key] !== undefined && entry.rate === undefined)
      draft.contradiction([...path, key], `no \`${key}\` without a \`rate\``);
  }
  if (entry.rate !== undefined) {
    const window = draft.window(path, entry.from, entry.until);
    const perSecond = entry.rate;
    return { actions: [], faultRates: described.map((fault) => ({ perSecond, ...window, ...fault })) };
  }
  const atUs = entry.at === undefined ? 0 : draft.instant([...path, 'at'], entry.at);
  const afterEvent = entry['after-event'] ?? null;
  return { actions: described.map((action) => ({ atUs, afterEvent, ...action })), faultRates: [] };
}

function kindOf(entry: ActionSettings): string {
  return Object.keys(entry).find((key) => !WHEN_KEYS.includes(key)) ?? '';
}

export function actionsOf(entry: ActionSettings, path: Path, system: System, draft: Draft): readonly Action[] {
  const kind = kindOf(entry);
  if (entry.scale !== undefined) return scalings(entry.scale, [...path, kind], system, draft);
  if (entry.join !== undefined) return [joinOf(entry.join)];
  const action = { kind, ...(entry[kind] as object) };
  return [isFault(action) ? action : operationOf(kind, entry, system)];
}

function joinOf(given: JoinSettings): Action {
  if (typeof given === 'number') return { kind: 'join', arguments: {}, count: given };
  const { count, ...rest } = given;
  return { kind: 'join', arguments: rest, count };
}

function scalings(
  groups: Readonly<Record<string, number>>,
  path: Path,
  system: System,
  draft: Draft,
): readonly Action[] {
  if (system.membership.scale === undefined)
    draft.problems.key(path, 'scale', `an action of ${system.name}, which has no groups to scale`);
  return Object.entries(groups).map(([group, size]) => ({ kind: 'scale', group, size }));
}

function operationOf(kind: string, entry: Readonly<Record<string, unknown>>, system: System): Action {
  const { node, ...given } = entry[kind] as { readonly node: Selector; readonly do?: unknown };
  // In a `step`, `do` names the operation, unless the system has an operation called `step`.
  if (kind !== 'step' || Object.hasOwn(system.operations, kind))
    return { kind: 'operation', name: kind, node, arguments: given };
  const { do: name, ...args } = given;
  return { kind: 'operation', name: String(name), node, arguments: args };
}

/** When the last fault ends, timed or by rate; null if there are none. */
export function lastDisturbanceUs({ actions, faultRates }: BuiltActions): number | null {
  const ends = [
    ...actions
      .filter((timed) => timed.action.kind !== 'operation' && timed.afterEvent === null)
      .map((timed) => timed.atUs + lastsUs(timed.action)),
    ...faultRates.filter((rate) => rate.perSecond > 0).map((rate) => rate.untilUs + lastsUs(rate.action)),
  ];
  return ends.length === 0 ? null : Math.max(...ends);
}

function lastsUs(action: Action): number {
  if ('forUs' in action) return action.forUs ?? 0;
  return 'restartAfterUs' in action ? (action.restartAfterUs ?? 0) : 0;
}
