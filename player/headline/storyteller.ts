/**
 * Chooses the story of the screen. From a fault until shortly after its recovery, the screen is
 * about that fault, and requests go on in the background. Under churn the system is never quiet, so
 * single joins and crashes take turns with requests; see `turns.ts`.
 *
 * A story depends only on the position in the run, and changes nothing in it.
 */

import { SECOND } from '../../sim/base/time.ts';
import { type Address, allProcesses, type Simulation } from '../../sim/index.ts';
import { DEGRADED_LINKS, SLOW_DISKS } from '../../sim/observers/recovery/lasting-faults.ts';
import type { Recovery } from '../../sim/observers/recovery/recoveries.ts';
import { neededRepair } from '../../sim/report/recoveries.ts';
import { MAX_SCOUTED_NODES } from '../step-by-step/scout.ts';
import { type Player, readMoment } from '../time-travel/player.ts';
import { type FaultMarker, isIdleFault } from '../timeline/event-markers.ts';
import { compareMoments } from '../timeline/timeline.ts';
import { hasSentence, isAtOneEvent, isChurn, isHarmless } from '../wording/fault-text.ts';
import { measureTurn, type Turn } from './turns.ts';

export interface Story {
  /** `final`: the run is over, and the story is its state. */
  readonly kind: 'fault' | 'churn' | 'final';
  /** The first faults of the story. They happened at the same time. */
  readonly faults: readonly FaultMarker[];
  /** The faults that followed before the system had recovered. */
  readonly later: readonly FaultMarker[];
  /** The processes that all of them hit, those of the latest fault first. */
  readonly subjects: readonly Address[];
  readonly sinceUs: number;
  /** When its faults were over and repaired, once they are. */
  readonly endedUs?: number;
}

/** A lasting fault that may be normal has the screen for at least this long. */
const MIN_STORY_US = 8 * SECOND;
/** A story stays for this long after its ending, so that the ending can be read. */
const ENDING_VISIBLE_US = 5 * SECOND;
/** A system may never recover, so a story ends this long after the last fault has begun or ended. */
const MAX_REPAIR_US = 150 * SECOND;

/** Null while requests have the screen. */
export function readStory(player: Player, turn: Turn | null): Story | null {
  const { simulation, log, isAtEnd } = player;
  const { recoveries, world, nowUs } = simulation;
  const here = readMoment(player);
  const all = log.markers.faults.filter((each) => !isIdleFault(each) && compareMoments(each, here) <= 0);
  if (all.length === 0 || simulation.contractViolation !== null) return null;
  const knowsState = recoveries.isKnown && world.size <= MAX_SCOUTED_NODES;
  if (isAtEnd) return knowsState ? { kind: 'final', faults: [], later: [], subjects: [], sinceUs: nowUs } : null;
  const told = all.filter(hasSentence);
  const ofChurn = turn?.kind === 'change' ? createStory([turn.fault]) : null;
  return readRecovery(told, simulation) ?? readLatestFault(told, simulation) ?? ofChurn;
}

/** The story of the latest recovery, while that has the screen. */
function readRecovery(all: readonly FaultMarker[], simulation: Simulation): Story | null {
  const { recoveries, nowUs } = simulation;
  const recovery = recoveries.latest;
  if (recovery === null || !recoveries.isKnown || !neededRepair(recovery)) return null;
  const own = all.filter(({ timeUs }) => timeUs >= recovery.startUs);
  const faults = [...findCrashOfRestart(all, recovery, simulation), ...own];
  if (faults.length === 0) return null;
  // One message is too small a fault to hide the requests for more than a turn.
  if (faults.every((each) => isAtOneEvent(each) && nowUs >= each.timeUs + measureTurn(each))) return null;
  if (recovery.recoveredUs === null)
    return !own.some(isChurn) && keepsScreen(recovery, simulation) ? createStory(faults) : null;
  return nowUs < recovery.recoveredUs + ENDING_VISIBLE_US
    ? { ...createStory(faults), endedUs: recovery.recoveredUs }
    : null;
}

/** The restart of `restart: after 10s` has no marker. If a recovery begins with it, the story of its crash goes on. */
function findCrashOfRestart(all: readonly FaultMarker[], { startUs }: Recovery, { world }: Simulation) {
  if (all.some(({ timeUs }) => timeUs === startUs)) return [];
  const restarted = allProcesses(world).find(({ startedAtUs }) => startedAtUs === startUs);
  const isCrash = ({ timeUs, subjects, detail }: FaultMarker) =>
    timeUs < startUs && subjects?.includes(restarted?.address ?? -1) && detail?.kind.startsWith('crash');
  return [all.findLast(isCrash) ?? []].flat();
}

/** Whether this lasting fault may be the normal state of a scenario. */
const mayBeNormal = (fault: string) => fault === DEGRADED_LINKS || fault === SLOW_DISKS;

/** A pause or a partition keeps the screen while it lasts. */
function keepsScreen({ changedUs }: Recovery, simulation: Simulation): boolean {
  const { recoveries, nowUs, world } = simulation;
  if (recoveries.lastingFault === null) return nowUs < changedUs + MAX_REPAIR_US;
  if (!mayBeNormal(recoveries.lastingFault) || nowUs < changedUs + MIN_STORY_US) return true;
  return nowUs < changedUs + MAX_REPAIR_US && world.size <= MAX_SCOUTED_NODES && recoveries.describeOrder() === null;
}

/** A fault that has no recovery of its own: it did no damage, churn goes on, or the system does not say what is in order. */
function readLatestFault(all: readonly FaultMarker[], simulation: Simulation): Story | null {
  const { recoveries, nowUs } = simulation;
  const planned = all.filter((each) => !isChurn(each));
  const last = planned.at(-1);
  if (last === undefined) return null;
  const story = createStory(planned.slice(planned.findLastIndex((each) => isApart(each, last)) + 1));
  if (recoveries.lastingFault !== null && !mayBeNormal(recoveries.lastingFault)) return story;
  const { latest } = recoveries;
  const isOver = latest !== null && latest.recoveredUs !== null && latest.recoveredUs > last.timeUs;
  return !isOver && nowUs < last.timeUs + measureTurn(last) ? story : null;
}

/** A restart at the same instant as a crash still follows it. */
const isApart = (a: FaultMarker, b: FaultMarker) => a.timeUs !== b.timeUs || isHarmless(a) !== isHarmless(b);

/** @param all in order of time. */
function createStory(all: readonly FaultMarker[]): Story {
  const sinceUs = all[0].timeUs;
  const apart = all.findIndex((each) => isApart(each, all[0]));
  const count = apart < 0 ? all.length : apart;
  return {
    kind: all.every(isChurn) ? 'churn' : 'fault',
    faults: all.slice(0, count),
    later: all.slice(count),
    subjects: [...new Set(all.toSorted((a, b) => b.timeUs - a.timeUs).flatMap(({ subjects = [] }) => subjects))],
    sinceUs,
  };
}
