/** The actions that create branches ("what if?"), and switch between them. */

import { assert } from '../../../sim/base/assert.ts';
import { type Action, formatDuration, SetupError } from '../../../sim/index.ts';
import { actionLabel, toScriptEntry } from '../../../sim/scenario/label.ts';
import type { Sentence } from '../../../sim/tools/why/question.ts';
import { HOPS } from '../../pacing/speed.ts';
import { readMoment } from '../../time-travel/player.ts';
import type { InjectionResult } from '../../time-travel/runner.ts';
import { type Injection, listChanges, type TimedInjection, TRUNK, timelineText } from '../../timeline/timeline.ts';
import { nameArguments } from '../../view-model/operation-arguments.ts';
import { listEntryPaths } from '../../view-model/scenario-edits.ts';
import { listOtherInjections } from '../../why/explainer.ts';
import { describeFault, describeInjection } from '../../wording/differences.ts';
import { type ActionOfKind, type Refusal, toRefusal } from '../action.ts';
import { findAftermathEndUs } from '../branch-end.ts';
import type { SessionContext } from '../context.ts';
import { explainNoEdits, isDemonstration } from '../options.ts';
import { switchInLecture } from './lecture.ts';
import { repeatInjection } from './repeat.ts';
import { branchOff } from './scenario-edits.ts';

export function whatIf(context: SessionContext, { action }: ActionOfKind<'whatIf'>): Refusal | null {
  // An older request of the user must not hide that of a scenario's button.
  if (action.kind === 'operation') context.follower.disown();
  return injectByHand(context, action, toScriptEntry(action, context.options.plan.system.operations));
}

export function repeat(context: SessionContext, injections: readonly TimedInjection[]): void {
  const kept = injectAll(context, injections);
  const text = `Your changes were repeated with the new settings: ${kept.length} of ${injections.length}.`;
  context.feedback.notify(text, kept.length === injections.length ? 'good' : 'warn');
}

function injectAll(context: SessionContext, injections: readonly TimedInjection[]): readonly TimedInjection[] {
  context.driver.halt();
  return injections.filter((each) => repeatInjection(context, each));
}

/** Starts a branch just before a cause of the explanation, without that cause. */
export function branchWithoutCause(context: SessionContext, index: number | undefined): void {
  const { without: intervention, injected, scheduled } = context.explainer.chooseCause(index) ?? {};
  if (intervention === undefined) {
    const { explanation } = context.explainer;
    if (explanation === null) context.feedback.notify('Open an explanation first.');
    else if (explanation.isFinal) context.feedback.notify('This explanation has no event to leave out.');
    else context.feedback.notify('The search for the cause has not ended yet.');
    return;
  }
  if (injected !== undefined) {
    replayWithoutInjections(context, injected);
    return;
  }
  if (scheduled !== undefined) {
    if (explainNoEdits(context.options) === null) removeScheduled(context, scheduled);
    else skipScheduled(context, scheduled);
    return;
  }
  context.explainer.goAfter(intervention.afterEvent);
  for (const [at, action] of intervention.actions.entries()) {
    const label = intervention.labels?.[at] ?? actionLabel(action);
    reportInjection(context, label, () => context.player.inject(action, label, toScriptEntry(action, {})));
  }
}

/** Starts the branch of the scenario without these actions, just before the first of them. */
function removeScheduled(context: SessionContext, actions: NonNullable<Sentence['scheduled']>): void {
  const { player, explainer, feedback } = context;
  const { timeline: parent } = explainer;
  const { plan = player.plan } = parent.edited ?? {};
  // The last entry goes first, because a removal moves the later ones.
  const removals = actions
    .toSorted((a, b) => b.index - a.index)
    .map(({ index, label, us }) => ({
      without:
        player.timeline === parent ? describeFault(player.simulation, index) : describeInjection({ label, atUs: us }),
      set: [`${listEntryPaths(plan)[index]}=`],
      askedUs: Math.max(0, actions[0].us - 1),
    }));
  explainer.goBefore(actions[0].us);
  const refusal = branchOff(context, {
    parent,
    changes: [...listChanges(parent), ...removals],
    at: readMoment(player),
  });
  if (refusal !== null) feedback.notify(refusal.why, 'warn');
}

/** The same in a lesson, whose submission can store only injections: the events of these actions are skipped. */
function skipScheduled(context: SessionContext, actions: NonNullable<Sentence['scheduled']>): void {
  const { player, explainer } = context;
  explainer.goBefore(actions[0].us);
  for (const { index, label: name, us } of actions) {
    const sequence = player.simulation.sequenceOfAction(index);
    assert(sequence !== undefined, 'an action is scheduled until its time');
    const action = { kind: 'skip', sequence } as const;
    const label = `without "${name}" at ${formatDuration(us)}`;
    reportInjection(context, label, () => player.inject(action, label, toScriptEntry(action, {})));
  }
}

/** Repeats the user's other injections on the trunk, and goes to the time of the first removed one. */
function replayWithoutInjections(context: SessionContext, removed: NonNullable<Sentence['injected']>): void {
  const { player, explainer, follower, feedback } = context;
  const { timeline: parent } = explainer;
  if (parent.edited !== undefined) {
    const lacking = parent.injections.filter(({ afterEvent, label }) =>
      removed.some((each) => each.afterEvent === afterEvent && each.label === label),
    );
    const added = lacking.map((each) => ({ without: describeInjection(each), set: [], askedUs: removed[0].us }));
    explainer.goBefore(removed[0].us);
    branchOff(context, {
      parent,
      changes: [...listChanges(parent), ...added],
      removed: lacking,
      at: readMoment(player),
    });
    return;
  }
  const others = listOtherInjections(parent, removed) ?? [];
  context.driver.halt();
  follower.heldAt = null;
  player.switchTo(TRUNK);
  player.finishSeek();
  injectAll(context, others);
  player.goToTime(removed[0].us);
  player.finishSeek();
  const without = `without ${removed.map(({ label }) => `"${label}"`).join(' and ')}`;
  const { timeline } = player;
  feedback.notify(
    timeline.id === TRUNK.id ? `The trunk is the run ${without}.` : `Started ${timeline.name}: ${without}.`,
    'good',
  );
}

/** Validates the arguments of an operation, starts it at a peer, and follows it. */
export function operate(context: SessionContext, request: ActionOfKind<'operate'>): Refusal | null {
  const { peer, operation: name, positional = [], plays } = request;
  const { player, follower, driver } = context;
  const { operations } = context.options.plan.system;
  if (!Object.hasOwn(operations, name)) {
    return { why: `there is no operation "${name}"; expected one of ${Object.keys(operations).join(', ')}` };
  }
  const spec = operations[name];
  const given = nameArguments(spec.arguments, request.arguments, positional);
  if (typeof given === 'string') return { why: `${name}: ${given}` };
  const parsed = spec.arguments.safeParse(given);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    return { why: `${issue.path.join('.') || name}: ${issue.message}` };
  }
  const action = { kind: 'operation', name, node: [{ kind: 'name', name: peer }], arguments: parsed.data } as const;
  const id = player.simulation.begun;
  const refusal = injectByHand(context, action, toScriptEntry({ ...action, arguments: given }, operations));
  if (refusal !== null) return refusal;
  // Nothing has changed, or it was a single step of the protocol, which has no result.
  if (player.simulation.begun === id) return null;
  context.explainer.dismiss();
  follower.adopt(id);
  // The request itself is the feedback, and the UI needs the room for its keys.
  if (plays === true) context.feedback.clear();
  const { pace } = driver;
  const isPaced = pace.speed.kind === 'hops';
  if (follower.own?.endUs !== null) {
    if (isPaced) driver.pauseIfPlaying();
  } else if (plays === true) {
    driver.setPace({
      playing: true,
      direction: 1,
      speed: isPaced ? pace.speed : HOPS,
      afterwards: isPaced ? pace.afterwards : { ...pace, direction: 1 },
    });
  }
  return null;
}

function injectByHand(context: SessionContext, action: Action, entry: Injection['entry']): Refusal | null {
  const { player } = context;
  const label = labelInjection(context, action);
  try {
    reportInjection(context, label, () => player.inject(action, label, entry, findAftermathEndUs(context)));
    return null;
  } catch (error) {
    if (error instanceof SetupError) return toRefusal(error);
    throw error;
  }
}

/** The action `lose` has only the sequence number of its message, which tells a viewer nothing. */
function labelInjection({ player }: SessionContext, action: Action): string {
  if (action.kind !== 'lose') return actionLabel(action);
  const { world } = player.simulation;
  const flight = world.inFlight().find(({ sequence }) => sequence === action.sequence);
  if (flight === undefined) return actionLabel(action);
  return `lose message ${world.process(flight.from).name} → ${world.process(flight.to).name}`;
}

function reportInjection(context: SessionContext, given: string, inject: () => InjectionResult): void {
  const { driver, player, follower, pacer, feedback } = context;
  driver.halt();
  if (player.simulation.contractViolation !== null) {
    feedback.notify('The run cannot continue from here. Step back first.', 'warn');
    return;
  }
  follower.heldAt = null;
  const before = player.timeline;
  const { isKept, tally } = inject();
  const { id, name } = player.timeline;
  const marker = isKept ? player.log.markers.faults.at(-1) : undefined;
  const label = (marker?.injections === player.position.injections && marker.named) || given;
  if (driver.pace.speed.kind === 'hops') pacer.showSteps();
  if (!isKept) feedback.notify(`Nothing changed: ${tally.why ?? label}.`, 'warn');
  // The headline of a demonstration names the action, and its keys need the room.
  else if (isDemonstration(context.options)) feedback.clear();
  else if (id === before.id) feedback.notify(`Added to ${name}: ${label}.`, 'good');
  else {
    const next = { kind: 'switchTo', timeline: TRUNK.id } as const;
    feedback.notice = { text: `Started ${name}: ${label}.`, tone: 'good', next };
  }
}

/** Continues on the trunk or on a branch, by the id of its timeline. */
export function switchTo(context: SessionContext, id: number): void {
  const { driver, player, follower, feedback } = context;
  if (switchInLecture(context, id)) return;
  const target = player.timelines.find((timeline) => timeline.id === id);
  if (target === undefined || target === player.timeline) {
    feedback.notify(`You are already on ${timelineText(player.timeline)}.`);
    return;
  }
  driver.pauseIfPlaying();
  follower.heldAt = null;
  driver.switchTo(target);
  feedback.notify(`Now on ${timelineText(target)}.`);
}
