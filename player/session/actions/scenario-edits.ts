/**
 * "What if it had another setting, or lacked that fault?" The branch is the run of the edited scenario,
 * with the user's injections at their times. It shares no past with other timelines.
 */
import { dequal } from 'dequal';
import { counted } from '../../../sim/base/format.ts';
import { type Plan, SetupError } from '../../../sim/index.ts';
import { loadChangedPlan } from '../../../sim/scenario/changed-plan.ts';
import { listOverrides, type ScenarioChange } from '../../../sim/scenario/changes.ts';
import { namesEvent } from '../../../sim/scenario/plan.ts';
import { pathOf } from '../../../sim/scenario/play.ts';
import { describeFaultDifference, pinVictims, searchFaultDifference } from '../../branch-comparison/faults.ts';
import { readMoment } from '../../time-travel/player.ts';
import { StartupError } from '../../time-travel/runner.ts';
import { type Injection, listChanges, type Moment, type Timeline, TRUNK } from '../../timeline/timeline.ts';
import { listPastFaults, parseSettings } from '../../view-model/scenario-edits.ts';
import { type Refusal, toRefusal } from '../action.ts';
import type { SessionContext } from '../context.ts';
import { explainNoEdits } from '../options.ts';
import { findBaseline } from './compare.ts';
import { playIntoInstant, repeatInjection } from './repeat.ts';

export function branchWithSettings(context: SessionContext, text: string): Refusal | null {
  const { timeline, simulation, log } = context.player;
  const obstacle = explainNoEdits(context.options);
  const overrides = obstacle ?? parseSettings(text, log.plan);
  if (typeof overrides === 'string') return { why: overrides };
  // A new value replaces the old one. But after a removal, the same index means another entry.
  const paths = overrides.map(pathOf).filter((path) => !/^(faults|script|churn)\b/.test(path));
  const kept = listChanges(timeline).filter(({ set }) => !set.some((each) => paths.includes(pathOf(each))));
  const added = overrides.map((each) => ({ set: [each], askedUs: simulation.nowUs }));
  return branchOff(context, { parent: timeline, changes: [...kept, ...added], at: readMoment(context.player) });
}

/** @param text that of one of the faults so far. */
export function branchWithoutFault(context: SessionContext, text: string): Refusal | null {
  const { player, options } = context;
  const { timeline: parent, simulation } = player;
  const obstacle = explainNoEdits(options);
  if (obstacle !== null) return { why: obstacle };
  const fault = listPastFaults(simulation).find((each) => each.text === text);
  if (fault === undefined) return { why: `"${text}" is none of the faults so far` };
  const { source, timeUs } = fault;
  const removal = typeof source === 'string' ? [`${source}=`] : [];
  const withPins = (pins: readonly string[]): readonly ScenarioChange[] => [
    ...listChanges(parent),
    // The removal comes last, because it moves the later entries.
    { without: text, set: [...pins, ...removal], askedUs: simulation.nowUs },
  ];
  // A file cannot name each process, for example one that churn has added.
  const isValid = (pins: readonly string[]) => !(loadEdited(context, withPins(pins)) instanceof Error);
  const all = pinVictims(parent, options.plan, timeUs).filter((pin) => !pin.startsWith(`${source}.`));
  const pins = all.length === 0 || isValid(all) ? all : all.filter((pin) => isValid([pin]));
  const removed = typeof source === 'number' ? [parent.injections[source]] : [];
  return branchOff(context, { parent, changes: withPins(pins), removed, at: readMoment(player) });
}

/** The plan with these changes, or what is wrong with them. */
function loadEdited({ options }: SessionContext, changes: readonly ScenarioChange[]): Plan | SetupError {
  const load = (edits: readonly string[], stored: boolean) => {
    try {
      return loadChangedPlan(options.scenario, [...options.edits.overrides, ...edits], options.plan, stored);
    } catch (error) {
      if (error instanceof SetupError) return error;
      throw error;
    }
  };
  const checked = load(listOverrides(changes), false);
  // The scenario of a recording may itself name a process that never exists.
  const isOldProblem = checked instanceof Error && load([], false) instanceof Error;
  return isOldProblem ? load(listOverrides(changes), true) : checked;
}

interface Branching {
  readonly parent: Timeline;
  /** All changes to the scenario of the trunk. */
  readonly changes: readonly ScenarioChange[];
  /** The parent's injections that are left out. */
  readonly removed?: readonly Injection[];
  /** The moment of the parent at which the branch opens. */
  readonly at: Moment;
}

export function branchOff(context: SessionContext, { parent, changes, removed = [], at }: Branching): Refusal | null {
  const { player, driver, follower, feedback } = context;
  const plan = loadEdited(context, changes);
  if (plan instanceof Error) return toRefusal(plan);
  const { rawScenario } = parent.edited?.plan ?? player.plan;
  const isSameScenario = dequal(plan.rawScenario, { ...rawScenario, seed: plan.seed });
  if (isSameScenario && removed.length === 0) return { why: 'the run has this setting already' };
  driver.pauseIfPlaying();
  driver.halt();
  try {
    player.fork(parent, { changes, plan });
  } catch (error) {
    if (error instanceof StartupError) return toRefusal(error);
    throw error;
  }
  follower.release();
  // The number of an event means the same one only as long as the two runs are the same.
  const sameUpTo = isSameScenario ? parent.injections.indexOf(removed[0]) : 0;
  const isRepeatable = (each: Injection) =>
    !removed.includes(each) && (!namesEvent(each.action) || parent.injections.indexOf(each) < sameUpTo);
  const [past, future] = [parent.injections.slice(0, at.injections), parent.injections.slice(at.injections)];
  repeatAndOpen(context, past.filter(isRepeatable), at, future.filter(isRepeatable));
  const lost = parent.injections.length - removed.length - player.timeline.injections.length;
  const next = { kind: 'switchTo', timeline: TRUNK.id } as const;
  feedback.notice = { text: `Started ${player.timeline.name}.`, tone: 'good', next };
  const warning = lost === 0 ? [] : [`${counted(lost, 'injection')} could not be repeated.`];
  if (lost > 0) feedback.notify(warning[0], 'warn');
  watchFaults(context, warning);
  return null;
}

function repeatAndOpen(context: SessionContext, past: readonly Injection[], at: Moment, future: readonly Injection[]) {
  const { player, driver, follower } = context;
  const repeat = ({ atUs = 0, ...injection }: Injection) => {
    const isKept = repeatInjection(context, { ...injection, timeUs: atUs });
    // The picture keeps following the user's own request.
    if (isKept && injection.action.kind === 'operation') follower.adopt(player.simulation.begun - 1);
  };
  past.forEach(repeat);
  if (future.length === 0) {
    if (player.simulation.nowUs < at.timeUs || past.length === 0) driver.seekTime(at.timeUs);
    return;
  }
  playIntoInstant(player, at.timeUs, at.event);
  const opening = readMoment(player);
  future.forEach(repeat);
  player.goToPosition(player.timeline, opening, opening.timeUs);
  driver.wake();
}

/** Finds out in the background whether chance gives the new branch other faults, and says so. */
function watchFaults(context: SessionContext, warnings: readonly string[]): void {
  const { player, driver, feedback } = context;
  const { timeline } = player;
  const search = searchFaultDifference(findBaseline(context) ?? TRUNK, timeline, player.plan);
  driver.deferSlice(function runSlice(isTimeUp) {
    if (player.timeline.edited !== timeline.edited) return;
    let step = search.next();
    while (!step.done && !isTimeUp()) step = search.next();
    if (!step.done) driver.deferSlice(runSlice);
    else if (step.value !== null) {
      feedback.notify([describeFaultDifference(step.value), ...warnings].join(' '), 'warn');
      driver.redraw();
    }
  });
}
