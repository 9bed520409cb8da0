/**
 * The faults of two runs. All faults draw from one random stream, and so does churn. So a run with one
 * fault less, or with one node more, may draw other victims and other times from then on.
 */
import { BY_CHURN } from '../../sim/engine/observer.ts';
import { endsFaults, timeToEndUs } from '../../sim/faults/kinds.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { formatInstant } from '../../sim/report/incident-text.ts';
import { toScriptEntry } from '../../sim/scenario/label.ts';
import { disturbanceEnds } from '../../sim/scenario/planning/actions.ts';
import { Player } from '../time-travel/player.ts';
import { listChanges, type Timeline, TRUNK } from '../timeline/timeline.ts';
import { listEntryPaths } from '../view-model/scenario-edits.ts';
import {
  describeFault,
  describeInjection,
  drawsVictims,
  isSameInjection,
  nameVictims,
} from '../wording/differences.ts';

const EVENTS_PER_STEP = 1000;
/** The search for a difference ends here, because the user's own run needs the processor too. */
const MAX_EVENTS = 2_000_000;

/** A hidden run of a timeline, at its start. */
function replay({ name, injections, edited, coolDownUs }: Timeline, trunk: Plan): Player {
  const player = new Player(edited?.plan ?? trunk);
  player.addRecording(name, injections, { parent: TRUNK.id, coolDownUs });
  player.log.mute(true);
  return player;
}

/** The overrides that replace `any` by the victims that it has on this timeline, in the faults from that time on. */
export function pinVictims(timeline: Timeline, trunk: Plan, fromUs: number): readonly string[] {
  const plan = timeline.edited?.plan ?? trunk;
  const drawing = [...plan.actions.entries()].filter(([, { action, atUs }]) => atUs >= fromUs && drawsVictims(action));
  if (drawing.length === 0) return [];
  const player = replay(timeline, trunk);
  player.forward(Math.max(...drawing.map(([, { action, atUs }]) => atUs + timeToEndUs(action))));
  return drawing.flatMap(([index]) => {
    const named = nameVictims(player.simulation, index);
    if (named === null) return [];
    return `${listEntryPaths(plan)[index]}.${named.kind}=${JSON.stringify(toScriptEntry(named)[named.kind])}`;
  });
}

/** One firing of a fault, or one change by churn. */
export interface Hit {
  readonly us: number;
  /** Its kind and its victims. */
  readonly what: string;
}

/** Reads the hits of a run as it grows, without those of the faults that only one of two timelines is meant to have. */
export function createHitReader(a: Timeline, b: Timeline, trunk: Plan): (run: Simulation) => readonly Hit[] {
  const intended = new Set([
    ...[a, b].flatMap(listChanges).map(({ without }) => without),
    ...[...listOwnInjections(a, b), ...listOwnInjections(b, a)].map(describeInjection),
  ]);
  const shareChurn = [a, b].every(({ edited }) => (edited?.plan ?? trunk).churn.length > 0);
  const hits: Hit[] = [];
  let read = 0;
  return (run) => {
    const { firings } = run.observers.faultLog;
    for (const { fault, kind, targets, sides = [], began } of firings.slice(read)) {
      // A restart has no effect without its crash.
      if (fault === BY_CHURN ? !shareChurn : endsFaults(kind) || intended.has(describeFault(run, fault))) continue;
      // One side of a partition is often the rest, which changes with the membership.
      const victims = [targets, ...sides.toSorted((one, other) => one.size - other.size).slice(0, -1)];
      const names = victims.map((each) => Array.from(each, (address) => run.world.process(address).name).sort());
      hits.push({ us: began.us, what: JSON.stringify([kind, names]) });
    }
    read = firings.length;
    return hits;
  };
}

/** Those that the other timeline does not repeat. */
export function listOwnInjections({ injections }: Timeline, other: Timeline): Timeline['injections'] {
  const unmatched = [...other.injections];
  return injections.filter((injection) => {
    const index = unmatched.findIndex((each) => isSameInjection(each, injection));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
}

/** The time of the first hit that only one run has; null if there is none before that time. */
export function findFirstDifferenceUs(ours: readonly Hit[], theirs: readonly Hit[], untilUs: number): number | null {
  let same = 0;
  while (same < ours.length && ours[same].us === theirs[same]?.us && ours[same].what === theirs[same].what) same++;
  const us = Math.min(ours[same]?.us ?? Infinity, theirs[same]?.us ?? Infinity);
  return us < untilUs ? us : null;
}

/** Runs both timelines in turns, in small steps, until their faults differ or are over. */
export function* searchFaultDifference(a: Timeline, b: Timeline, trunk: Plan): Generator<void, number | null> {
  const plans = [a, b].map(({ edited }) => edited?.plan ?? trunk);
  const lastUs = Math.max(
    -1,
    ...plans.flatMap((plan) => [...disturbanceEnds(plan), ...plan.churn.map(({ untilUs }) => untilUs)]),
  );
  if (lastUs < 0) return null;
  const runs = [a, b].map((timeline) => ({ player: replay(timeline, trunk), readHits: createHitReader(a, b, trunk) }));
  const endUs = Math.min(lastUs, ...runs.map(({ player }) => player.limitUs));
  // All hits before this time are known.
  const knownUs = [0, 0];
  for (let events = 0; events < MAX_EVENTS && Math.min(...knownUs) <= endUs; events += EVENTS_PER_STEP) {
    const behind = Number(knownUs[1] < knownUs[0]);
    const { player } = runs[behind];
    const isDone = player.forward(endUs, EVENTS_PER_STEP) < EVENTS_PER_STEP;
    knownUs[behind] = isDone ? endUs + 1 : player.simulation.nowUs;
    const [ours, theirs] = runs.map(({ player, readHits }) => readHits(player.simulation));
    const us = findFirstDifferenceUs(ours, theirs, Math.min(...knownUs));
    if (us !== null) return us;
    yield;
  }
  return null;
}

export const describeFaultDifference = (us: number) => `From ${formatInstant(us)} on, the other faults differ too.`;
