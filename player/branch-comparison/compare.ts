/**
 * Compares two timelines of a run: their expectations and metrics, and where they first differ.
 * A hidden run executes both, in small steps, so that the visible run stays where it is.
 */

import { isSameList, isShallowEqual } from '../../sim/base/collections.ts';
import { toJson } from '../../sim/base/flow-style.ts';
import { formatNumber } from '../../sim/base/format.ts';
import type { ObservedEvent, Plan } from '../../sim/index.ts';
import { describeChange } from '../../sim/scenario/changes.ts';
import { factText } from '../../sim/steps/text.ts';
import { Player } from '../time-travel/player.ts';
import { lastCommonPosition, listChanges, type SeekTarget, type Timeline, TRUNK } from '../timeline/timeline.ts';
import { describeInjection, listEdits } from '../wording/differences.ts';
import { Texts } from '../wording/texts.ts';
import { type Balance, weigh } from './balance.ts';
import { createHitReader, findFirstDifferenceUs, listOwnInjections } from './faults.ts';
import { compareOutcomes, type OutcomeDifference, readOutcome } from './outcomes.ts';
import { type Sentence, summarize } from './summary.ts';

export interface Comparison {
  /** The names of the two timelines. */
  readonly lines: readonly [string, string];
  /** For each timeline, the user's changes that the other one lacks. Only an injection has a time. */
  readonly injected: readonly (readonly { readonly label: string; readonly atUs?: number | undefined }[])[];
  /** The edits of the scenario that both have. */
  readonly shared: readonly string[];
  /** How much of the work is done, in whole percent. */
  readonly percent: number;
  /** Null until the work is done. */
  readonly difference: Difference | null;
}

export interface Difference extends OutcomeDifference {
  /** Null for two runs of the same scenario. */
  readonly balance: Balance | null;
  /** What the changes did. The other fields are the details. */
  readonly summary: readonly Sentence[];
  /** The last event that both timelines have. */
  readonly lastCommonEvent: number;
  readonly lastCommonUs: number;
  /** How many events after it are the same in both timelines, as a sentence. */
  readonly same: string;
  /** The first event that differs, on each timeline; null if all compared events are the same. */
  readonly first: readonly [EventText | null, EventText | null] | null;
  /** Both runs are assessed from their start to this time. */
  readonly numbersAtUs: number;
  /** The parts of the scenario that draw random numbers in both timelines after the last common event. */
  readonly chance: readonly string[];
}

export interface EventText {
  readonly event: number;
  readonly timeUs: number;
  readonly text: string;
}

export interface CompareOptions {
  /** That of the trunk. */
  readonly plan: Plan;
  /** Where the session ends the run, if that is before its duration. */
  readonly limitUs?: number | undefined;
  /** The comparison shows nothing that happens later. */
  readonly untilUs?: number;
  /** A verdict needs the end of the run, but the user waits. So a timeline gets at most this many events. */
  readonly maxEvents?: number;
}

/** Yields the share of its work that is done, from 0 to 1. */
type Work<Result> = Generator<number, Result>;

/** This many events are compared one by one. */
const LOGGED_EVENTS = 20_000;
/** A comparison stops this many events after the change, and then says which time it covers. */
const MAX_EVENTS = 2_000_000;
const EVENTS_PER_STEP = 250;
/** Each new percentage costs a frame. */
const PERCENT_STEP = 5;

/** Each has one random stream for the whole network, so a change shifts or redirects all its later draws. */
const RANDOM_PARTS = ['churn', 'workload', 'faults', 'network'];

/** Each step takes a few milliseconds. The first value needs no work, and the last one has the difference. */
export function* compareTimelines(a: Timeline, b: Timeline, options: CompareOptions): Generator<Comparison, void> {
  const injected = [listDifferences(a, b, options.plan), listDifferences(b, a, options.plan)];
  const [ours, theirs] = [a, b].map((each) => listChanges(each).map(describeChange));
  const shared = ours.filter((each) => theirs.includes(each));
  let comparison: Comparison = { lines: [a.name, b.name], injected, shared, percent: 0, difference: null };
  yield comparison;
  const work = findDifference(a, b, options);
  let next = work.next();
  for (; !next.done; next = work.next()) {
    const percent = Math.min(100 - PERCENT_STEP, PERCENT_STEP * Math.floor((100 * next.value) / PERCENT_STEP));
    if (percent > comparison.percent) comparison = { ...comparison, percent };
    yield comparison;
  }
  yield { ...comparison, percent: 100, difference: next.value };
}

function listUnshared(timeline: Timeline, other: Timeline): Timeline['injections'] {
  if (timeline.edited !== other.edited) return listOwnInjections(timeline, other);
  return timeline.injections.slice(lastCommonPosition(timeline, other).injections);
}

/** An injection is not listed if the other timeline says that it leaves it out. */
function listDifferences(timeline: Timeline, other: Timeline, trunk: Plan): Comparison['injected'][number] {
  const leftOut = other.edited === timeline.edited ? [] : listChanges(other).map(({ without }) => without);
  const injections = listUnshared(timeline, other).filter((each) => !leftOut.includes(describeInjection(each)));
  return [
    ...listEdits(timeline, trunk, other).map((label) => ({ label })),
    ...injections.map(({ label, atUs }) => ({ label, atUs })),
  ];
}

function* findDifference(a: Timeline, b: Timeline, options: CompareOptions): Work<Difference> {
  const { plan, limitUs, untilUs = Infinity, maxEvents = MAX_EVENTS } = options;
  const player = new Player(plan, limitUs);
  const [copyA, copyB] = addCopies(player, a, b);
  const isEdited = a.edited !== b.edited;
  const event = Math.max(0, lastCommonPosition(a, b).event);
  const changes = [...listUnshared(a, b), ...listUnshared(b, a)];
  const forkUs = isEdited ? 0 : Math.min(...changes.map(({ atUs = 0 }) => atUs), player.limitUs);
  // The common past is executed once, and the rest twice.
  const past = forkUs / (2 * Math.max(forkUs, Math.min(untilUs, player.limitUs)) - forkUs) || 0;
  const half = (1 + past) / 2;

  yield* seek(player, { timeline: copyA, event, timeUs: null }, () => past * (player.simulation.nowUs / forkUs || 0));
  const lastCommonUs = player.simulation.nowUs;
  const runA = yield* play(player, untilUs, maxEvents, [past, half]);
  yield* seek(player, { timeline: copyB, event, timeUs: null }, () => half);
  // If the first run was cut, the second one aims at the same time, so that neither has to be repeated.
  const runB = yield* play(player, runA.outcome.isFinal ? untilUs : Math.min(untilUs, runA.untilUs), maxEvents, [
    half,
    1,
  ]);
  const { same, first, isIdentical } = compareEvents(runA, runB);
  const numbersAtUs = Math.min(untilUs, runA.untilUs, runB.untilUs);
  const readHits = ({ simulation }: Run) => (isEdited ? createHitReader(a, b, plan)(simulation) : []);
  const faultsDifferUs = findFirstDifferenceUs(readHits(runA), readHits(runB), numbersAtUs);
  for (const run of [runA, runB].filter((each) => each.untilUs > numbersAtUs)) {
    yield* seek(player, { timeline: run.timeline, event: null, timeUs: numbersAtUs }, () => 1);
    run.outcome = readOutcome(player.simulation);
  }

  // Both scenarios draw from their start, but a part that ends in the same state has had the same numbers.
  const hasSameDraws = (part: string) => isEdited && isShallowEqual(runA.streamStates[part], runB.streamStates[part]);
  const chance = isIdentical ? [] : runA.drawn.filter((part) => runB.drawn.includes(part) && !hasSameDraws(part));
  const removals = [a, b].map((each) => listChanges(each).flatMap(({ without }) => without ?? []));
  const hasFault =
    changes.some(({ action }) => action.kind !== 'operation') ||
    !isSameList(removals[0], removals[1]) ||
    faultsDifferUs !== null;
  const outcomes = [runA.outcome, runB.outcome] as const;
  const rows = compareOutcomes(outcomes, plan, hasFault);
  const summary = summarize({ timelines: [a, b], outcomes, rows, chance, faultsDifferUs, plan });
  const balance = isEdited ? weigh(outcomes) : null;
  return { ...rows, balance, summary, lastCommonEvent: event, lastCommonUs, same, first, numbersAtUs, chance };
}

/** Each copy lasts as long as the longer original. The second one uses the checkpoints of the first. */
function addCopies(player: Player, a: Timeline, b: Timeline): readonly [Timeline, Timeline] {
  const coolDownUs = Math.max(...[a, b].map((each) => each.coolDownUs ?? player.plan.coolDownUs ?? 0));
  const first = player.addRecording(a.name, a.injections, { parent: TRUNK.id, coolDownUs, edited: a.edited });
  return [first, player.addRecording(b.name, b.injections, { parent: first.id, coolDownUs, edited: b.edited })];
}

function* seek(player: Player, target: SeekTarget, readShare: () => number): Work<void> {
  player.goTo(target);
  while (!player.continueSeek(EVENTS_PER_STEP)) yield readShare();
}

type Run = ReturnType<typeof play> extends Work<infer Result> ? Result : never;

/** Plays on from the last common event. The share of the work rises from the first number to the second. */
function* play(player: Player, untilUs: number, maxEvents: number, [from, to]: readonly [number, number]) {
  const { simulation, log, timeline } = player;
  const { nowUs: startUs, streamStates: before } = simulation;
  const spanUs = Math.min(untilUs, player.limitUs) - startUs;
  const events: ObservedEvent[] = [];
  log.listen((each) => events.push(each));
  let done = 0;
  while (done < maxEvents && player.forward(untilUs, EVENTS_PER_STEP) >= EVENTS_PER_STEP) {
    done += EVENTS_PER_STEP;
    if (done >= LOGGED_EVENTS) log.mute(true);
    yield from + (to - from) * Math.max(done / maxEvents, (simulation.nowUs - startUs) / spanUs || 0);
  }
  // The other run will have all events of this instant too.
  if (done >= maxEvents) player.forward(simulation.nowUs);
  log.listen(null);
  log.mute(false);
  const { nowUs, streamStates } = simulation;
  const drawn = RANDOM_PARTS.filter((part) => !isShallowEqual(before[part], streamStates[part]));
  const outcome = readOutcome(simulation);
  return { timeline, simulation, events: events.slice(0, LOGGED_EVENTS), untilUs: nowUs, streamStates, drawn, outcome };
}

function compareEvents(a: Run, b: Run) {
  const [ours, theirs] = [a.events, b.events];
  const text = ({ simulation: run }: Run, event: ObservedEvent | undefined) =>
    event === undefined ? null : eventText(event, new Texts(run.plan.system, run.world, run));
  const length = Math.max(ours.length, theirs.length);
  let same = 0;
  while (same < length && isSame(ours[same], theirs[same])) same++;
  return {
    same: sameText(same, length),
    first: same === length ? null : ([text(a, ours[same]), text(b, theirs[same])] as const),
    isIdentical: same === length && length < LOGGED_EVENTS,
  };
}

function sameText(same: number, compared: number): string {
  const events = (count: number) =>
    `After it, ${count === 1 ? '1 event is' : `${formatNumber(count)} events are`} the same`;
  if (same === compared) return `${events(compared)} in both.`;
  return `${same === 0 ? '' : `${events(same)}. `}The first event that differs:`;
}

/** Compares what happened and when. Sequence numbers and request ids differ after any injection. */
function isSame(a: ObservedEvent | undefined, b: ObservedEvent | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return (
    a.timeUs === b.timeUs &&
    a.kind === b.kind &&
    a.process === b.process &&
    a.peer === b.peer &&
    toJson(a.subject) === toJson(b.subject)
  );
}

function eventText(event: ObservedEvent, texts: Texts): EventText {
  return { event: event.number, timeUs: event.timeUs, text: factText({ what: 'event', event }, texts) };
}
