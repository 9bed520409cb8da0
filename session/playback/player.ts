/**
 * Goes to any moment of a run, on any of its lines. It owns the simulation and keeps checkpoints.
 * It repeats the user's injections at their moments. So an event of a line is always the same
 * moment, with the same fingerprint, however the run came there.
 *
 * A long jump is executed in pieces (`travel`), so that keys can be handled in between.
 */
import {
  type Action,
  type Checkpoint,
  type FaultTally,
  formatContractViolation,
  type Plan,
  Simulation,
} from '../../sim/index.ts';
import { Checkpoints, positionOf } from './checkpoints.ts';
import { EventLog } from './event-log.ts';
import type { EventMarker, EventMarkers } from './event-markers.ts';
import {
  comparePositions,
  earlier,
  type Injection,
  lastCommonPosition,
  type Position,
  type Timeline,
  TRUNK,
} from './timeline.ts';

/** Where to go: right after an event, or to a virtual time, after all events of that time. */
export type SeekTarget =
  | {
      readonly timeline: Timeline;
      readonly event: number;
      readonly timeUs: null;
      /** After this many of the line's injections. Default: after all injections at this event. */
      readonly injections?: number;
      /** The clock then goes on to this time, unless there is an event before it. */
      readonly thenUs?: number;
    }
  | { readonly timeline: Timeline; readonly event: null; readonly timeUs: number };

/** The run does not play beyond this time of a line until the bound is removed. */
export interface Bound {
  readonly timeline: number;
  readonly us: number;
}

/** This many events before a target are logged too, so that the log is not empty there. */
const BACKFILL = 400;

/** Jumps over fewer events than this are logged completely. */
const MAX_FULLY_LOGGED = 3000;

const BATCH = 4096;

/** A position after all moments. */
const AFTER_EVERYTHING: Position = { event: Infinity, injections: Infinity };

/** Closer than this to a target, events are handled one by one, because a join counts as two. */
const ONE_BY_ONE = 16;

/** The system broke a rule at the start of the run, so there is no state to look at. */
export class StartupError extends Error {
  override readonly name = 'BrokenStart';
}

export class Player {
  readonly simulation: Simulation;
  readonly log: EventLog;
  readonly limitUs: number;
  /** In the order in which they were made; the trunk is first. */
  timelines: readonly Timeline[] = [TRUNK];
  timeline: Timeline = TRUNK;
  bound: Bound | null = null;
  /** Injections that struck between two events. A scenario cannot express these. */
  readonly betweenEvents = new Set<Injection>();
  private readonly checkpoints = new Map<number, Checkpoints>();
  /** The furthest position that was executed on each line. */
  private readonly furthest = new Map<number, Position>();
  private readonly markers = new Map<number, EventMarkers>();
  /** Lines that were executed to the end of the run. */
  private readonly ended = new Set<number>();
  /** Where the run was when the user left a line. */
  private readonly leftAt = new Map<number, SeekTarget>();
  private target: SeekTarget | null = null;
  /** Injections after this position wait until the run continues. */
  private holdAfter: Position | null = null;
  /** The line of a recording. It is complete, so it never becomes longer. */
  private recordedLine: Timeline | null = null;
  /** The run after the starts at time 0. */
  private readonly origin: Checkpoint;
  /** The event at which the current jump started, to show its progress. */
  private travelStart = 0;
  /** Whether the clock is at the time of the last event, and not between two events. */
  private isAtEvent = true;
  private nextLine = 1;

  /** @param limitUs where the run ends in this session: at its duration, or earlier. */
  constructor(plan: Plan, limitUs = plan.durationUs) {
    this.limitUs = Math.min(limitUs, plan.durationUs);
    this.log = new EventLog(plan);
    this.simulation = new Simulation(this.log.plan, { observer: this.log.recorder });
    if (this.simulation.breakdown !== null) throw new StartupError(formatContractViolation(this.simulation.breakdown));
    this.log.attach(this.simulation);
    this.markers.set(TRUNK.id, this.log.markers);
    this.origin = this.simulation.snapshot();
    this.checkpointsOf(TRUNK).keep(this.origin);
    this.noteProgress();
  }

  get position(): Position {
    return { event: this.simulation.events, injections: this.simulation.injections.length };
  }

  /** Whether the run has reached its end, or has stopped because the system broke a rule. */
  get isAtEnd(): boolean {
    const { nowUs, nextEventUs, breakdown } = this.simulation;
    return breakdown !== null || (nowUs >= this.limitUs && nextEventUs > this.limitUs);
  }

  /** The first event that the user can go to: the last start at time 0. */
  get firstEvent(): number {
    return this.origin.events;
  }

  /** The furthest event that was executed on a line. */
  frontierOf(timeline: Timeline): number {
    return this.furthest.get(timeline.id)?.event ?? 0;
  }

  // --- Forward ---

  /** Handles events up to a time, at most `atMost`. @returns how many. */
  forward(untilUs: number, limit = Infinity): number {
    let handled = 0;
    this.releaseHeld();
    const endUs = Math.min(untilUs, this.limitUs, this.boundUs);
    while (handled < limit) {
      const started = performance.now();
      handled += this.runBatch(endUs, Math.min(limit - handled, BATCH));
      const workedMs = performance.now() - started;
      if (this.isAtEvent) this.replayInjections();
      this.keepCheckpoint(workedMs);
      this.noteProgress();
      if (!this.isAtEvent) break;
    }
    return handled;
  }

  /** Handles at most `count` events, and none after the next injection. @returns how many. */
  private runBatch(endUs: number, count: number): number {
    const { simulation } = this;
    const next = this.nextInjection();
    // One by one before an injection: any event may start a crowd, whose starts count as events too.
    const step = next === undefined ? count : 1;
    let done = 0;
    do {
      const handled = simulation.runUntil(endUs, step);
      done += handled;
      this.isAtEvent = handled === step;
    } while (this.isAtEvent && done < count && next !== undefined && simulation.events < next.afterEvent);
    return done;
  }

  private get boundUs(): number {
    return this.bound?.timeline === this.timeline.id ? this.bound.us : Infinity;
  }

  /** Applies the injections that waited, when the run continues from their position. */
  private releaseHeld(): void {
    if (this.holdAfter === null || this.simulation.events < this.holdAfter.event) return;
    this.holdAfter = null;
    this.replayInjections();
  }

  private keepCheckpoint(workedMs: number): void {
    // Before the last injection, the line has its checkpoints from the first time.
    const isRemembered = this.nextInjection() !== undefined && this.timeline !== this.recordedLine;
    if (!this.isAtEvent || isRemembered) return;
    const store = this.checkpointsOf(this.timeline);
    if (!store.isDue(workedMs)) return;
    const started = performance.now();
    const checkpoint = this.simulation.snapshot();
    store.keep(checkpoint, performance.now() - started);
  }

  /** Applies the injections of this line at this moment. */
  private replayInjections(): void {
    const { simulation, holdAfter } = this;
    for (let next = this.nextInjection(); next !== undefined; next = this.nextInjection()) {
      if (simulation.events < next.afterEvent) return;
      if (holdAfter?.event === simulation.events && simulation.injections.length >= holdAfter.injections) return;
      if (this.advanceClock(next.atUs ?? 0)) this.betweenEvents.add(next);
      simulation.inject(next.action, next.label);
      this.isAtEvent = true;
    }
  }

  /** Lets time pass up to `timeUs`, unless there is an event before. @returns whether it did. */
  private advanceClock(timeUs: number): boolean {
    const { simulation } = this;
    if (timeUs <= simulation.nowUs || timeUs > this.limitUs || simulation.nextEventUs <= timeUs) return false;
    simulation.runUntil(timeUs);
    this.isAtEvent = false;
    return true;
  }

  private nextInjection(): Injection | undefined {
    return this.timeline.injections[this.simulation.injections.length];
  }

  private noteProgress(): void {
    const now = this.position;
    const furthest = this.furthest.get(this.timeline.id);
    if (furthest === undefined || comparePositions(now, furthest) > 0) this.furthest.set(this.timeline.id, now);
    this.log.markers.setComplete(now);
    this.log.markers.observe(this.simulation);
    if (this.isAtEnd && this.simulation.breakdown === null) this.ended.add(this.timeline.id);
  }

  // --- Jumps ---

  goToEvent(event: number): void {
    this.goTo({ timeline: this.timeline, event: Math.max(event, this.firstEvent), timeUs: null });
  }

  /** Starts a jump to a virtual time of the current line, after all events of that time. */
  goToTime(timeUs: number): void {
    const within = Math.min(Math.max(timeUs, 0), this.limitUs);
    this.goTo({ timeline: this.timeline, event: null, timeUs: Math.floor(within) });
  }

  /** Starts a jump to an exact position of a line, which may be between two events. */
  goToPosition(timeline: Timeline, { event, injections }: Position, timeUs: number): void {
    if (timeline !== this.timeline) this.leftAt.set(this.timeline.id, this.currentTarget());
    this.goTo({ timeline, event: Math.max(event, this.firstEvent), timeUs: null, injections, thenUs: timeUs });
  }

  /** Starts a jump to a bookmark's exact position, or to the end of another marker's event. */
  goToMarker(marker: EventMarker): void {
    if (marker.kind === 'bookmark') this.goToPosition(this.timeline, marker, marker.timeUs);
    else this.goToEvent(marker.event);
  }

  /** Starts a jump to another line: to where the user left it, or to where it branched off. */
  switchTo(timeline: Timeline): void {
    if (timeline === this.timeline) return;
    this.leftAt.set(this.timeline.id, this.currentTarget());
    const common = lastCommonPosition(this.timeline, timeline);
    const start: SeekTarget = { timeline, event: Math.min(common.event, this.frontierOf(timeline)), timeUs: null };
    // The line may have become longer since then.
    this.goTo({ ...(this.leftAt.get(timeline.id) ?? start), timeline });
  }

  currentTarget(): SeekTarget {
    const { simulation, timeline, holdAfter } = this;
    const { events, nowUs } = simulation;
    if (holdAfter?.event === events)
      return { timeline, event: events, timeUs: null, injections: holdAfter.injections, thenUs: nowUs };
    return this.isAtEvent ? { timeline, event: events, timeUs: null } : { timeline, event: null, timeUs: nowUs };
  }

  goTo(target: SeekTarget): void {
    this.holdAfter =
      target.timeUs === null && target.injections !== undefined
        ? { event: target.event, injections: target.injections }
        : null;
    const now = this.position;
    const shared = earlier(lastCommonPosition(this.timeline, target.timeline), now);
    this.timeline = target.timeline;
    this.log.markers = this.markersOf(target.timeline);
    this.target = target;
    const isOnTheWay = comparePositions(now, shared) === 0 && !this.hasMissedInjection() && !this.isBehind(target);
    const from = this.startFor(target, shared);
    // Going on from here is as good as starting from a checkpoint that is not far ahead.
    if (!isOnTheWay || from.events > now.event + BACKFILL) {
      this.restore(from, shared);
      this.replayInjections();
      this.keepSomeRecent(now.event - from.events, target);
    }
    this.travelStart = this.simulation.events;
    if (this.isAtEvent) this.replayInjections();
  }

  get isSeeking(): boolean {
    return this.target !== null;
  }

  /** The event that the run jumps to; null if there is no jump, or if its target is a time. */
  get destination(): number | null {
    return this.target?.event ?? null;
  }

  /** How much of the jump is done, from 0 to 1. */
  get progress(): number {
    if (this.target === null) return 1;
    const { events, nowUs } = this.simulation;
    const { event, timeUs } = this.target;
    if (timeUs !== null) return timeUs === 0 ? 1 : Math.min(1, nowUs / timeUs);
    return event <= this.travelStart ? 1 : Math.min(1, (events - this.travelStart) / (event - this.travelStart));
  }

  /** Continues the jump, for at most `atMost` events. @returns whether it is complete. */
  continueSeek(limit: number): boolean {
    const { target } = this;
    if (target === null) return true;
    const hasArrived =
      target.timeUs !== null ? this.travelToTime(target.timeUs, limit) : this.travelToEvent(target.event, limit);
    if (hasArrived) {
      this.target = null;
      if (target.timeUs === null && this.simulation.events === target.event) this.advanceClock(target.thenUs ?? 0);
      // The run ended before the target, while the log was still muted.
      if (this.log.isMuted) this.refillLog();
    }
    return hasArrived;
  }

  finishSeek(): void {
    while (!this.continueSeek(100_000)) {
      // Continue.
    }
  }

  /** Cancels the jump. The run stays where it is. */
  cancelSeek(): void {
    this.target = null;
    this.log.mute(false);
  }

  private travelToTime(timeUs: number, limit: number): boolean {
    return this.forward(timeUs, limit) < limit;
  }

  private travelToEvent(event: number, limit: number): boolean {
    let handled = 0;
    while (this.simulation.events < event) {
      if (handled >= limit) return false;
      const count = Math.min(limit - handled, this.batchOnTheWayTo(event));
      const done = this.forward(Infinity, count);
      handled += done;
      if (done < count) return true;
      if (this.simulation.events > event && count > 1) this.stepExactlyTo(event);
    }
    return true;
  }

  /** How many events to handle at a time. In a long jump, only the last part is logged. */
  private batchOnTheWayTo(event: number): number {
    const distance = event - this.simulation.events;
    const unlogged = distance - 2 * BACKFILL;
    if (unlogged > MAX_FULLY_LOGGED) this.log.mute(true);
    else if (unlogged <= 0) this.log.mute(false);
    const batch = batchTowards(this.simulation.events, event);
    return this.log.isMuted && unlogged > 0 ? Math.min(batch, unlogged) : batch;
  }

  /** When several processes joined at once and the run passed the event: goes back to it. */
  private stepExactlyTo(event: number): void {
    this.noteProgress();
    this.restore(this.checkpointBefore(this.timeline, { event, injections: this.position.injections }));
    while (this.simulation.events < event && this.forward(Infinity, 1) === 1) {
      // Continue.
    }
  }

  /** Whether the clock has passed the moment of this line's next injection. */
  private hasMissedInjection(): boolean {
    const next = this.nextInjection();
    return !this.isAtEvent && next !== undefined && next.afterEvent <= this.simulation.events;
  }

  private isBehind(target: SeekTarget): boolean {
    const { events, nowUs, injections } = this.simulation;
    if (target.timeUs !== null) return target.timeUs < nowUs;
    if (target.event !== events) return target.event < events;
    return !this.isAtEvent || injections.length > (target.injections ?? Infinity);
  }

  /**
   * The checkpoint to start from for a target. It is early enough to log the events before the
   * target.
   * @param shared up to here, the current log is valid for the target's line too.
   */
  private startFor(target: SeekTarget, shared: Position): Checkpoint {
    const accepts = (checkpoint: Checkpoint) =>
      target.timeUs === null
        ? comparePositions(positionOf(checkpoint), {
            event: target.event,
            injections: target.injections ?? Infinity,
          }) <= 0
        : checkpoint.nowUs <= target.timeUs;
    const near = this.checkpointBefore(target.timeline, AFTER_EVERYTHING, accepts);
    const reach = Math.max(this.firstEvent, (target.event ?? near.events) - BACKFILL);
    const isLogged = comparePositions(positionOf(near), shared) <= 0 && this.log.coversFrom(reach);
    return isLogged || near.events <= reach
      ? near
      : this.checkpointBefore(target.timeline, { event: reach, injections: Infinity }, accepts);
  }

  /** Keeps checkpoints on the way to a target in the past, closer together near the target. */
  private keepSomeRecent(distance: number, { event, timeUs }: SeekTarget): void {
    if (distance < 64) return;
    const store = this.checkpointsOf(this.timeline);
    const end = event ?? this.simulation.events + distance;
    for (let rest = end - this.simulation.events; rest > 32; rest = end - this.simulation.events) {
      if (event !== null) this.batchOnTheWayTo(event);
      if (this.forward(timeUs ?? Infinity, rest >> 1) < rest >> 1 || this.simulation.events > end) break;
      store.keepRecent(this.simulation.snapshot());
    }
    if (event !== null && this.simulation.events > event) this.stepExactlyTo(event);
  }

  private checkpointBefore(
    timeline: Timeline,
    position: Position,
    accepts: (checkpoint: Checkpoint) => boolean = () => true,
  ): Checkpoint {
    for (let owner: Timeline | undefined = timeline; owner !== undefined; owner = this.parentOf(owner)) {
      const limit = owner === timeline ? position : earlier(position, lastCommonPosition(owner, timeline));
      const found = this.checkpointsOf(owner).before(limit, accepts);
      if (found !== null) return found;
    }
    return this.origin;
  }

  private parentOf(timeline: Timeline): Timeline | undefined {
    return this.timelines.find((candidate) => candidate.id === timeline.parent);
  }

  /** @param shared up to here, the log is valid for the checkpoint's line too. */
  private restore(checkpoint: Checkpoint, shared: Position = this.position): void {
    this.simulation.restore(checkpoint);
    this.log.moveTo(positionOf(checkpoint), shared);
    this.isAtEvent = true;
  }

  private markersOf(timeline: Timeline): EventMarkers {
    const known = this.markers.get(timeline.id);
    if (known === undefined) throw new RangeError(`the line ${timeline.name} has no markers`);
    return known;
  }

  private checkpointsOf(timeline: Timeline): Checkpoints {
    let store = this.checkpoints.get(timeline.id);
    if (store === undefined) {
      store = new Checkpoints(this.simulation.world.size + this.simulation.pendingEvents);
      this.checkpoints.set(timeline.id, store);
    }
    return store;
  }

  /** After a muted run: keeps a checkpoint, and plays on until the log has entries. */
  playUntilLogged(): void {
    if (!this.log.isMuted) return;
    if (this.isAtEvent) this.checkpointsOf(this.timeline).keepRecent(this.simulation.snapshot());
    this.log.mute(false);
    this.forward(Infinity, 2 * BACKFILL);
  }

  /** Executes the last events again if they were too fast to be logged. */
  refillLog(): void {
    this.log.mute(false);
    if (this.isSeeking || this.log.coversFrom(Math.max(this.firstEvent, this.position.event - BACKFILL))) return;
    const here = this.currentTarget();
    const { event } = this.position;
    this.restore(this.startFor(here, this.position));
    this.replayInjections();
    this.travelToEvent(event, Infinity);
    this.target = here;
    this.finishSeek();
  }

  // --- Recordings ---

  /** Adds the line of a recording, before anything was played, and goes to its start. */
  addRecording(name: string, injections: readonly Injection[]): Timeline {
    const timeline: Timeline = { id: this.nextLine++, name, parent: TRUNK.id, injections };
    this.recordedLine = timeline;
    this.timelines = [...this.timelines, timeline];
    this.markers.set(timeline.id, this.log.markers.upTo(positionOf(this.origin)));
    this.switchTo(timeline);
    this.finishSeek();
    this.noteProgress();
    return timeline;
  }

  /** The furthest position that was executed on a line, and the time that has passed there. */
  furthestPosition(timeline: Timeline): Position & { readonly us: number } {
    const seen = this.furthest.get(timeline.id) ?? { event: 0, injections: 0 };
    if (this.ended.has(timeline.id)) return { ...seen, us: this.limitUs };
    const isHere = timeline.id === this.timeline.id && comparePositions(seen, this.position) === 0;
    return { ...seen, us: isHere ? this.simulation.nowUs : 0 };
  }

  /** Whether a line was executed to the end of the scenario's duration. */
  hasRunToEnd(timeline: Timeline): boolean {
    return this.ended.has(timeline.id) && this.limitUs === this.simulation.plan.durationUs;
  }

  // --- What if ---

  /**
   * Changes the world right after the last event. At the end of a branch, the branch becomes
   * longer. Anywhere else, a new branch starts. An injection that changes nothing is undone.
   * @returns what it changed, and whether it was kept.
   */
  inject(
    action: Action,
    label: string,
    entry: Injection['entry'],
  ): { readonly tally: FaultTally; readonly isKept: boolean } {
    this.settle();
    const { simulation, timeline } = this;
    const before = simulation.snapshot();
    const injection: Injection = { afterEvent: simulation.events, action, label, entry };
    const injections = [...timeline.injections.slice(0, simulation.injections.length), injection];
    const isLonger =
      timeline !== TRUNK && timeline !== this.recordedLine && simulation.events >= this.frontierOf(timeline);
    const made: Timeline = isLonger
      ? { ...timeline, injections }
      : { id: this.nextLine, name: `branch ${this.nextLine}`, parent: timeline.id, injections };
    const tally = this.injected(action, label, before);
    if (tally.changed === 0 && !tally.lasts) {
      this.undo(before);
      return { tally, isKept: false };
    }
    this.holdAfter = null;
    this.checkpointsOf(timeline).keepRecent(before);
    this.markers.set(made.id, this.log.markers);
    if (isLonger) {
      this.timelines = this.timelines.map((each) => (each === timeline ? made : each));
      this.ended.delete(timeline.id);
    } else {
      this.leftAt.set(timeline.id, { timeline, event: before.events, timeUs: null });
      this.nextLine++;
      this.timelines = [...this.timelines, made];
    }
    this.timeline = made;
    this.checkpointsOf(made).keep(simulation.snapshot());
    this.noteProgress();
    return { tally, isKept: true };
  }

  private injected(action: Action, label: string, before: Checkpoint): FaultTally {
    this.log.markers = this.log.markers.upTo(positionOf(before));
    try {
      return this.simulation.inject(action, label);
    } catch (error) {
      this.undo(before);
      throw error;
    }
  }

  private undo(before: Checkpoint): void {
    this.log.markers = this.markersOf(this.timeline);
    this.restore(before);
  }

  /** Goes to the furthest position that was executed on a line. */
  goToFrontier(timeline: Timeline): void {
    if (this.ended.has(timeline.id)) this.goTo({ timeline, event: null, timeUs: this.limitUs });
    else this.goTo({ timeline, event: this.frontierOf(timeline), timeUs: null });
  }

  /** Goes back to the time of the last event, because a script can only say "after event 17". */
  private settle(): void {
    if (this.isAtEvent) return;
    this.goToEvent(this.simulation.events);
    this.finishSeek();
  }
}

/** How many events can be handled without passing the target, if few processes join. */
function batchTowards(event: number, goal: number): number {
  const distance = goal - event;
  return distance <= ONE_BY_ONE ? 1 : distance >> 1;
}
