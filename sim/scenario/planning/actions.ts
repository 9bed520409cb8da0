import { formatDuration, SECOND } from '../../base/time.ts';
import type { System } from '../../contract/system.ts';
import { isFault, timeToEndUs } from '../../faults/kinds.ts';
import { resolveOperation } from '../common-names.ts';
import { WHEN_KEYS } from '../language/actions.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import type { Action, FaultRate, Selector, TimedAction } from '../plan.ts';
import type { Path } from '../syntax/tree.ts';
import type { ScenarioDraft } from './draft.ts';

/** An entry of `faults` or `script` after parsing: a time, and one action by its name. */
export interface ActionSettings extends Readonly<Record<string, unknown>> {
  readonly at?: number | undefined;
  readonly 'after-event'?: number | undefined;
  readonly 'keep-time'?: boolean | undefined;
  readonly rate?: number | undefined;
  readonly every?: number | undefined;
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  readonly join?: JoinSettings | undefined;
  readonly scale?: Readonly<Record<string, number>> | undefined;
}

type JoinSettings = number | { readonly count: number };

interface PlannedActions {
  readonly actions: readonly Omit<TimedAction, 'label'>[];
  readonly faultRates: readonly Omit<FaultRate, 'label'>[];
}

/** The entries of `faults`, then those of `script`. */
export function timedEntries(settings: ScenarioSettings, draft: ScenarioDraft) {
  return (['faults', 'script'] as const).flatMap((key) =>
    draft.entries(key, settings[key] as ActionSettings | readonly ActionSettings[]),
  );
}

/** The actions of an entry: several for a `scale` of several groups. */
export function planActions(entry: ActionSettings, path: Path, system: System, draft: ScenarioDraft): PlannedActions {
  const place = draft.locate(path);
  const described = toActions(entry, path, system, draft).map((action) => ({ action, place }));
  for (const { action } of described) checkAim(action, [...path, action.kind], system, draft);
  checkOneTime(entry, path, draft);
  checkTimeOptions(entry, path, draft);
  if (isRepeated(entry)) {
    const times = planRepetition(entry, path, draft);
    return { actions: [], faultRates: described.map((fault) => ({ ...times, ...fault })) };
  }
  const timing = planSingleTime(entry, path, draft);
  return { actions: described.map((action) => ({ ...timing, ...action })), faultRates: [] };
}

/** Beside no other action, `every` is an operation, whose value is no number. */
function isRepeated({ rate, every }: ActionSettings): boolean {
  return typeof rate === 'number' || typeof every === 'number';
}

/** An entry needs a time. Only `at` and `after-event` can be combined. */
function checkOneTime(entry: ActionSettings, path: Path, { problems }: ScenarioDraft): void {
  const given = (['at', 'after-event', 'rate', 'every'] as const).filter((key) => typeof entry[key] === 'number');
  const expected = `exactly one of: at, after-event${path[0] === 'script' ? '' : ', rate, every'}`;
  if (given.length === 0) {
    problems.value(path, `${kindOf(entry)} without a time`, expected, null);
  } else if (given.length > 1 && isRepeated(entry)) {
    const found = given.join(' and ');
    const hint = found === 'at and every' ? '`from` is the first time of `every`' : null;
    problems.value(path, found, expected, hint);
  }
}

/** `from`, `until` and `keep-time` each go with only one kind of time. */
function checkTimeOptions(entry: ActionSettings, path: Path, draft: ScenarioDraft): void {
  for (const key of ['from', 'until'] as const) {
    if (entry[key] !== undefined && !isRepeated(entry))
      draft.contradiction(
        [...path, key],
        `no \`${key}\` without a \`rate\` or \`every\``,
        '`at` starts a fault, and its own `for` or `restart` ends it: partition: { between: [ 0, rest ], for: 10s }',
      );
  }
  if (entry['keep-time'] === true && entry.at === undefined)
    draft.contradiction([...path, 'keep-time'], 'no `keep-time` without `at`');
}

function planSingleTime(entry: ActionSettings, path: Path, draft: ScenarioDraft) {
  const afterEvent = entry['after-event'] ?? null;
  const atUs = entry.at ?? 0;
  // A user can inject an action at the very end of a run.
  if (afterEvent === null || atUs > draft.durationUs) draft.instant([...path, 'at'], atUs);
  const keepsTime = afterEvent !== null && entry['keep-time'] === true;
  return keepsTime ? { atUs, afterEvent, keepsTime } : { atUs, afterEvent };
}

function planRepetition({ rate = 0, every: everyUs, from, until }: ActionSettings, path: Path, draft: ScenarioDraft) {
  const window = draft.window(path, from, until);
  if (everyUs === undefined) return { perSecond: rate, ...window };
  if (from === undefined && everyUs >= window.untilUs)
    draft.contradiction(
      [...path, 'every'],
      `a period below ${formatDuration(window.untilUs)}, or a first time in \`from\``,
    );
  return planRegularTimes(everyUs, from ?? everyUs, window.untilUs);
}

/** The end is excluded: no system could recover from a fault in the last instant of the run. */
export function planRegularTimes(everyUs: number, fromUs: number, windowEndUs: number) {
  const untilUs = fromUs + Math.floor((windowEndUs - 1 - fromUs) / everyUs) * everyUs;
  return { perSecond: SECOND / everyUs, everyUs, windowEndUs, fromUs, untilUs };
}

/** An aimed fault that waits for an unknown kind of message or selector would test nothing. */
export function checkAim(
  action: Action,
  path: Path,
  { messages, selectors = {} }: System,
  { problems }: ScenarioDraft,
): void {
  const check = (key: string, what: string, name: string | null, known: object | undefined) => {
    if (name !== null && known !== undefined && !Object.hasOwn(known, name))
      problems.unknown([...path, key], what, name, Object.keys(known));
  };
  if ('byUs' in action) check('message', 'message', action.message, messages);
  if (!('moment' in action) || action.moment === undefined) return;
  const { point, subject } = action.moment;
  if (point === 'became') check('when', 'selector', subject, selectors);
  else check('when', 'message', subject, messages);
}

/** An entry has exactly one action. So beside no other, `every` is an operation. */
function kindOf(entry: ActionSettings): string {
  return Object.keys(entry).find((key) => !WHEN_KEYS.includes(key)) ?? 'every';
}

export function toActions(entry: ActionSettings, path: Path, system: System, draft: ScenarioDraft): readonly Action[] {
  const kind = kindOf(entry);
  if (entry.scale !== undefined) {
    if (system.membership.scale === undefined)
      draft.problems.key([...path, kind], 'scale', `an action of ${system.name}, which has no groups to scale`);
    return Object.entries(entry.scale).map(([group, size]) => ({ kind: 'scale', group, size }));
  }
  if (entry.join !== undefined) return [toJoinAction(entry.join)];
  const action = { kind, ...(entry[kind] as object) };
  return [isFault(action) ? action : toOperationAction(kind, entry, system)];
}

function toJoinAction(given: JoinSettings): Action {
  if (typeof given === 'number') return { kind: 'join', arguments: {}, count: given };
  const { count, ...rest } = given;
  return { kind: 'join', arguments: rest, count };
}

function toOperationAction(kind: string, entry: Readonly<Record<string, unknown>>, system: System): Action {
  const { node, ...given } = entry[kind] as { readonly node: Selector; readonly do?: unknown };
  // In a `step`, `do` names the operation, unless the system has an operation called `step`.
  if (kind !== 'step' || Object.hasOwn(system.operations, kind))
    return { kind: 'operation', node, ...resolveOperation(system, kind, given) };
  const { do: name, ...args } = given;
  return { kind: 'operation', name: String(name), node, arguments: args };
}

/** When each fault ends, timed or by rate. */
export function disturbanceEnds({ actions, faultRates }: PlannedActions): readonly number[] {
  return [
    ...actions
      .filter((timed) => timed.action.kind !== 'operation' && timed.afterEvent === null)
      .map((timed) => timed.atUs + timeToEndUs(timed.action)),
    ...faultRates.filter((rate) => rate.perSecond > 0).map((rate) => rate.untilUs + timeToEndUs(rate.action)),
  ];
}
