/**
 * Chooses the story of the screen. From a fault until shortly after its recovery, the screen is
 * about that fault, and requests go on in the background. Under churn the system is never quiet, so
 * single joins and crashes take turns with requests.
 *
 * A story depends only on the position in the run, and changes nothing in it.
 */

import { SECOND } from '../../sim/base/time.ts';
import type { Address } from '../../sim/index.ts';
import type { Driver } from '../playback/driver.ts';
import { type FaultMarker, isIdleFault } from '../playback/event-markers.ts';
import type { IsTimeUp } from '../playback/mover.ts';
import type { Player } from '../playback/player.ts';
import type { Timeline } from '../playback/timeline.ts';
import { isChurn, isHarmless } from '../steps/describe.ts';
import { summarizeEnding } from '../steps/draw.ts';
import { describeLastingFault, type Ending } from '../steps/ending.ts';
import { MAX_SCOUTED_NODES } from '../steps/scout.ts';
import { compareMoments, type Moment, readMoment } from '../steps/step.ts';
import { type StepFilter, StepList } from '../steps/step-list.ts';
import { hasSentence } from './fault-text.ts';

export interface Story {
  /** `final`: the run is over, and the story is its state. */
  readonly kind: 'fault' | 'churn' | 'final';
  /** They happened at the same time. */
  readonly faults: readonly FaultMarker[];
  /** The processes that they hit. */
  readonly subjects: readonly Address[];
  readonly sinceUs: number;
  /** Once it has happened, and while it is still true. */
  readonly ending?: StoryEnding;
}

/** The same ending as that of the steps. */
export interface StoryEnding extends Moment {
  readonly kind: 'ending';
  readonly outcome: Ending['kind'];
  /** Such as "Recovered after 2s", without the state of the system. */
  readonly summary: string;
}

/** A story has the screen for at least this long. Under churn, requests then get their turn. */
const [TURN_US, REQUESTS_US] = [8 * SECOND, 5 * SECOND];
/** A story stays for this long after its ending, so that the ending can be read. */
const ENDING_VISIBLE_US = 5 * SECOND;
/** A system may never recover, so a story ends this long after the last fault has begun or ended. */
const MAX_REPAIR_US = 150 * SECOND;
/** The time of a recovery needs a second run, which would slow the playback of a larger network. */
const MAX_NODES_WITH_ENDING = 200;

export class Storyteller {
  /** Changes when the search for an ending has gone on, so that the view is built again. */
  revision = 0;
  private readonly player: Player;
  private readonly driver: Driver;
  /** Not the pacer's list: where that begins decides what `(` and `)` do. */
  private readonly steps: StepList;
  /** The ending of one fault on one timeline. In a branch, even a further request may change it. */
  private found: { readonly fault: FaultMarker; readonly timeline: Timeline; readonly ending: StoryEnding } | null =
    null;
  private isSearchDeferred = false;

  constructor(player: Player, driver: Driver) {
    this.player = player;
    this.driver = driver;
    this.steps = new StepList(player, () => null, true);
  }

  /** Null while requests have the screen. */
  read(): Story | null {
    const { simulation, log, isAtEnd } = this.player;
    const here = readMoment(this.player);
    const all = log.markers.faults.filter((each) => !isIdleFault(each) && compareMoments(each, here) <= 0);
    if (all.length === 0 || simulation.breakdown !== null) return null;
    const knowsState =
      simulation.plan.system.describeRecovery !== undefined && simulation.world.size <= MAX_SCOUTED_NODES;
    if (isAtEnd) return knowsState ? { kind: 'final', faults: [], subjects: [], sinceUs: simulation.nowUs } : null;
    return this.readFault(all) ?? chooseChurn(all.filter(isChurn), simulation.nowUs);
  }

  private readFault(all: readonly FaultMarker[]): Story | null {
    const { simulation } = this.player;
    const { world, nowUs } = simulation;
    const planned = all.filter((each) => !isChurn(each) && hasSentence(each));
    const last = planned.at(-1);
    if (last === undefined) return null;
    // A restart at the same instant as a crash has a story of its own.
    const isApart = (each: FaultMarker) => each.timeUs !== last.timeUs || isHarmless(each) !== isHarmless(last);
    const story = createStory('fault', planned.slice(planned.findLastIndex(isApart) + 1));
    if (describeLastingFault(simulation) !== null) return story;
    // After churn or a later fault, neither the damage nor the recovery is that of this fault alone.
    if (last !== all.at(-1)) return nowUs < last.timeUs + TURN_US ? story : null;
    // The end of a fault, such as the restart after a crash, gives its story another turn.
    const changedUs = simulation.lastDisturbanceUs ?? last.timeUs;
    if (nowUs >= changedUs + MAX_REPAIR_US) return null;
    const isDamaged = () => world.size <= MAX_SCOUTED_NODES && this.isDamaged;
    const ending = world.size <= MAX_NODES_WITH_ENDING ? this.findEnding(last) : null;
    if (ending === null || ending.timeUs < changedUs) return nowUs < changedUs + TURN_US || isDamaged() ? story : null;
    const isStillTrue = () => ending.outcome === (isDamaged() ? 'not recovered' : 'recovered');
    return nowUs < ending.timeUs + ENDING_VISIBLE_US && isStillTrue() ? { ...story, ending } : null;
  }

  private get isDamaged(): boolean {
    const { world, judged, plan } = this.player.simulation;
    return plan.system.describeRecovery?.(world, judged) === null;
  }

  /** Null if it has not happened yet, or is still sought. */
  private findEnding(fault: FaultMarker): StoryEnding | null {
    const { player, driver } = this;
    if (this.found?.fault !== fault || this.found.timeline !== player.timeline) this.found = null;
    if (this.found === null && !this.isSearchDeferred && !player.isSeeking) this.search(fault, driver.startSlice());
    const ending = this.found?.ending;
    return ending !== undefined && compareMoments(ending, readMoment(player)) <= 0 ? ending : null;
  }

  /** Advances the second run up to the visible one. If one slice is not enough, a later frame goes on. */
  private search(fault: FaultMarker, isTimeUp: IsTimeUp): void {
    const isEnding: StepFilter = (step) =>
      step.kind === 'ending' && step.ending?.kind !== 'lasts' && step.timeUs > fault.timeUs;
    const step = this.steps.findFirst(isEnding, fault.event, isTimeUp);
    if (step === 'busy') {
      this.isSearchDeferred = true;
      this.driver.deferSlice(() => {
        this.isSearchDeferred = false;
        this.revision++;
      });
    } else if (step?.kind === 'ending' && step.ending && step.repair.cause) {
      const { event, injections, timeUs, ending } = step;
      const summary = summarizeEnding(ending, step.repair.cause, timeUs);
      this.found = {
        fault,
        timeline: this.player.timeline,
        ending: { kind: 'ending', event, injections, timeUs, outcome: ending.kind, summary },
      };
    }
  }
}

/** A join or a crash is told if the screen is free when it happens. A leave needs no repair. */
function chooseChurn(changes: readonly FaultMarker[], nowUs: number): Story | null {
  let told: FaultMarker | undefined;
  for (const each of changes)
    if (each.detail?.kind !== 'leave' && each.timeUs >= (told?.timeUs ?? -Infinity) + TURN_US + REQUESTS_US)
      told = each;
  return told === undefined || nowUs >= told.timeUs + TURN_US ? null : createStory('churn', [told]);
}

function createStory(kind: Story['kind'], faults: readonly FaultMarker[]): Story {
  return { kind, faults, subjects: faults.flatMap(({ subjects = [] }) => subjects), sinceUs: faults[0].timeUs };
}
