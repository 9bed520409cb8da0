/**
 * The steps of the current timeline. The list is a cache of what the narrator says about the hidden
 * run: it grows on demand, and starts again when the timeline or the selection changes.
 */

import { isShallowEqual } from '../../sim/base/collections.ts';
import type { Address, OperationId, Plan } from '../../sim/index.ts';
import type { IsTimeUp } from '../clock.ts';
import { type Player, readMoment } from '../time-travel/player.ts';
import { compareMoments } from '../timeline/timeline.ts';
import { isChurn } from '../wording/fault-text.ts';
import { Narrator } from './narrator.ts';
import { Scout } from './scout.ts';
import { MAX_NODES_WITH_ALL_CHANGES, type PlaybackStep, type Repair } from './step.ts';

/** After a long seek, the list begins at most this far back, in events × nodes. */
const MAX_HISTORY = 1_000_000;
/** So much can be read within one frame, in the same unit. */
const MAX_AT_ONCE = 100_000;
/** In a smaller network, an event is no cheaper. */
const MIN_NODES = 20;
/** A short history begins this many events before the first one that it needs. */
const LEAD_EVENTS = 1000;

interface Scan {
  readonly scout: Scout;
  readonly narrator: Narrator;
  /** What the steps depend on. */
  readonly inputs: { readonly plan: Plan; readonly selected: Address | null };
  readonly firstEvent: number;
  /** All steps up to this time are known. */
  knownUs: number;
}

export type StepFilter = (step: PlaybackStep) => boolean;

export class StepList {
  /** See `Narrator`. */
  preferred: OperationId | null = null;
  private readonly player: Player;
  private readonly getSelected: () => Address | null;
  private scan: Scan | null = null;

  constructor(player: Player, getSelected: () => Address | null) {
    this.player = player;
    this.getSelected = getSelected;
  }

  /** The list has no steps from before this event. */
  get firstEvent(): number {
    return this.prepare().firstEvent;
  }

  /** Whether `catchUp` would take too long for one frame. */
  get isFarBehind(): boolean {
    return this.player.simulation.events - this.prepare().scout.player.simulation.events > this.toEvents(MAX_AT_ONCE);
  }

  /** How far the hidden run has followed the visible one, from 0 to 1. */
  get progress(): number {
    return this.prepare().scout.player.simulation.events / this.player.simulation.events;
  }

  /** @returns whether all steps up to the visible run are known. */
  catchUp(isTimeUp: IsTimeUp): boolean {
    const scan = this.prepare();
    while (!advance(scan, this.player.simulation.nowUs)) if (isTimeUp()) return false;
    return true;
  }

  /** The latest step that has happened. */
  findLast(accepts: StepFilter): PlaybackStep | null {
    this.catchUp(() => false);
    const here = readMoment(this.player);
    return this.prepare().narrator.steps.findLast((step) => compareMoments(step, here) <= 0 && accepts(step)) ?? null;
  }

  /** The repair of the latest fault, if it has no ending yet. */
  findOpenRepair(): Repair | null {
    const step = this.findLast(({ kind }) => kind === 'fault' || kind === 'ending');
    return step?.kind === 'fault' ? step.repair : null;
  }

  /** @returns the next step up to that time; null if there is none; `busy` if the search must continue. */
  findNext(accepts: StepFilter, untilUs: number, isTimeUp: IsTimeUp): PlaybackStep | null | 'busy' {
    if (!this.catchUp(isTimeUp)) return 'busy';
    const scan = this.prepare();
    const { steps } = scan.narrator;
    const here = readMoment(this.player);
    let index = steps.findLastIndex((step) => compareMoments(step, here) <= 0) + 1;
    do {
      while (index < steps.length && !accepts(steps[index])) index++;
      const { timeUs = Infinity } = steps.at(index) ?? {};
      // A later event of the same instant can still replace the step.
      if (advance(scan, Math.min(timeUs, untilUs))) return timeUs <= untilUs ? steps[index] : null;
    } while (!isTimeUp());
    return 'busy';
  }

  /** Replaces a short history by the long one. @returns whether the list begins earlier now. */
  lengthen(): boolean {
    const { firstEvent, inputs } = this.prepare();
    if (firstEvent <= this.earliest) return false;
    this.startScan(this.earliest, inputs);
    return true;
  }

  private get earliest(): number {
    return Math.max(this.player.firstEvent, this.player.simulation.events - this.toEvents(MAX_HISTORY));
  }

  private toEvents(work: number): number {
    return Math.floor(work / Math.max(MIN_NODES, this.player.simulation.world.size));
  }

  /**
   * The narrator reads an event much more slowly than a seek executes it. The steps of a large
   * network are only a sample anyway, so its list gets a short history. That still includes all
   * faults but churn, the injections, the preferred request, and the latest request and churn.
   */
  private findStart(): number {
    const { earliest, preferred } = this;
    const { simulation, log, timeline } = this.player;
    if (simulation.world.size <= MAX_NODES_WITH_ALL_CHANGES) return earliest;
    const past = log.markers.all().filter(({ event }) => earliest <= event && event <= simulation.events);
    const request = log.entries.find(({ kind, operation }) => kind === 'operation' && operation === preferred);
    if (preferred !== null && request === undefined) return earliest;
    const needed = [
      ...past.filter((marker) => marker.kind === 'fault' && !isChurn(marker)),
      past.findLast(({ kind }) => kind === 'begun'),
      past.findLast(({ kind }) => kind === 'fault'),
      request,
    ].flatMap((each) => each?.event ?? []);
    const injected = timeline.injections.map(({ afterEvent }) => afterEvent).filter((event) => event >= earliest);
    return Math.max(earliest, Math.min(simulation.events, ...needed, ...injected) - LEAD_EVENTS);
  }

  private prepare(): Scan {
    const { player, scan, preferred, earliest } = this;
    const { injections } = player.timeline;
    const { events } = player.simulation;
    const inputs = { plan: player.log.plan, injections, preferred, selected: this.getSelected() };
    if (scan !== null && isShallowEqual(inputs, scan.inputs) && scan.firstEvent <= events) {
      const lastEvent = Math.max(scan.firstEvent, scan.scout.player.simulation.events);
      if (lastEvent >= earliest) return scan;
    }
    return this.startScan(this.findStart(), inputs);
  }

  private startScan(firstEvent: number, inputs: Scan['inputs']): Scan {
    const { timeline, log } = this.player;
    const scout = this.scan?.inputs.plan === log.plan ? this.scan.scout : new Scout(log.plan);
    const past = timeline.injections.filter(({ afterEvent }) => afterEvent < firstEvent);
    scout.goTo(timeline.injections, { event: firstEvent, injections: past.length, timeUs: 0 });
    const narrator = new Narrator(scout.player.simulation, this.preferred);
    this.scan = { scout, narrator, inputs, firstEvent, knownUs: -1 };
    return this.scan;
  }
}

/** Does a small piece of work. @returns true if none was needed to know the steps up to that time. */
function advance(scan: Scan, untilUs: number): boolean {
  const { scout, narrator, inputs } = scan;
  if (scan.knownUs >= untilUs) return true;
  if (!scout.continueSeek()) return false;
  // A run that has stopped at a contract violation is not quiet, so it has no ending.
  const endUs = scout.player.simulation.contractViolation === null ? Math.min(untilUs, narrator.dueUs) : untilUs;
  const observation = scout.advance(endUs, inputs.selected);
  if (observation === null) {
    if (endUs === narrator.dueUs && scout.player.simulation.contractViolation === null) narrator.finishInstant();
    scan.knownUs = endUs;
  } else {
    narrator.read(observation);
  }
  return false;
}
