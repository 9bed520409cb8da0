/** In words: the faults that a branch can leave out, and how two timelines differ. */
import type { Action, Plan, Selector, Simulation } from '../../sim/index.ts';
import type { Firing } from '../../sim/observers/recovery/fault-log.ts';
import { formatInstant } from '../../sim/report/incident-text.ts';
import { describeChange } from '../../sim/scenario/changes.ts';
import { actionLabel } from '../../sim/scenario/label.ts';
import { formatDefault } from '../../sim/scenario/setting-notes.ts';
import { type Injection, listChanges, type Timeline } from '../timeline/timeline.ts';
import { clipSentence } from './rich-text.ts';

/** A fault may have thousands of victims. */
const MAX_LABEL_LENGTH = 60;

/** `crash n3 at 10s`. */
export function describeInjection({ label, atUs = 0 }: Pick<Injection, 'label' | 'atUs'>): string {
  return `${clipSentence(label, MAX_LABEL_LENGTH)} at ${formatInstant(atUs)}`;
}

/** Whether one repeats the other, perhaps in a run with other event numbers. */
export const isSameInjection = (a: Injection, b: Injection) => a.label === b.label && a.atUs === b.atUs;

/** A fault by the index of its tally, with the names of the victims that it has drawn. */
export function describeFault(simulation: Simulation, index: number): string {
  const { actions, faultRates } = simulation.plan;
  const rate = faultRates[index - actions.length];
  if (rate !== undefined)
    return `${rate.label} ${rate.everyUs === undefined ? 'at random times' : `every ${formatInstant(rate.everyUs)}`}`;
  const timed = actions[index];
  if (timed === undefined) return describeInjection(simulation.injections[index - actions.length - faultRates.length]);
  const named = nameVictims(simulation, index);
  return describeInjection(named === null ? timed : { ...timed, label: actionLabel(named) });
}

const isDrawn = (selector: Selector) => selector.some(({ kind }) => kind === 'any');

function listSelectors(action: Action): readonly Selector[] {
  if (action.kind === 'partition') return action.sides;
  if (action.kind === 'degrade') return [action.from, action.to];
  return 'who' in action ? [action.who] : [];
}

/** Whether a fault chooses victims at random. */
export const drawsVictims = (action: Action) => listSelectors(action).some(isDrawn);

/** An action of the plan with names in place of `any`; null if it has drawn no victims so far. */
export function nameVictims({ plan, observers, world }: Simulation, index: number): Action | null {
  const { action } = plan.actions[index];
  if (!drawsVictims(action)) return null;
  // An aimed crash fires once for each victim.
  const firings: readonly Firing[] = observers.faultLog.firings.filter(({ fault }) => fault === index);
  const drawn = 'who' in action ? [firings.flatMap(({ targets }) => targets)] : (firings[0]?.sides ?? []);
  const named = listSelectors(action).map((selector, side): Selector => {
    if (!isDrawn(selector)) return selector;
    return Array.from(drawn[side] ?? [], (address) => ({ kind: 'name', name: world.process(address).name }));
  });
  if (named.some(({ length }) => length === 0)) return null;
  if (action.kind === 'partition') return { ...action, sides: named };
  if (action.kind === 'degrade') return { ...action, from: named[0], to: named[1] };
  return 'who' in action ? { ...action, who: named[0] } : null;
}

/**
 * The edits of a timeline's scenario, each default that they have changed, and each of them that has no
 * effect. The trunk never changes, so two branches cannot share their defaults, as the runs of `--vary` do.
 * @param other it has the defaults to compare with. Its own edits are left out.
 */
export function listEdits(timeline: Timeline, trunk: Plan, other?: Timeline): readonly string[] {
  const shared = listChanges(other ?? {}).map(describeChange);
  const own = listChanges(timeline)
    .map(describeChange)
    .filter((each) => !shared.includes(each));
  if (own.length === 0) return [];
  const [before, after] = [other, timeline].map((each) => (each?.edited?.plan ?? trunk).configInputs);
  const derived = (after?.defaults ?? []).filter(({ key, value, from }) => {
    const old = before?.defaults?.find((each) => each.key === key);
    return old === undefined ? from !== null : old.value !== value;
  });
  const unused = (after?.unused ?? []).filter(({ path }) => !before?.unused?.some((each) => each.path === path));
  return [
    ...own,
    ...derived.map((each) => `hence config.${each.key}=${formatDefault(each)}`),
    ...unused.map(({ path, why }) => `${path} is unused (${why})`),
  ];
}
