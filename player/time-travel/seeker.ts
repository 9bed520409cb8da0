/**
 * Seeks to any position of any timeline. To go back, or to another timeline, it restores a
 * checkpoint before the target and lets the runner execute the events up to it.
 *
 * `goTo` and its variants only start a seek. `continueSeek` executes it in slices, so that input is
 * handled in between; `finishSeek` executes it at once. Logging is slow, so a long seek logs only
 * the last events before its target. If the target is a time, it is not known which events are the
 * last, so the seek executes them again after it has arrived.
 */
import type { Checkpoint } from '../../sim/index.ts';
import type { EventMarker } from '../timeline/event-markers.ts';
import {
  comparePositions,
  earlier,
  lastCommonPosition,
  type Position,
  type SeekTarget,
  type Timeline,
} from '../timeline/timeline.ts';
import { positionOf } from './checkpoints.ts';
import { WINDOW } from './event-log.ts';
import { Runner } from './runner.ts';

/** This many events before a target are logged too, so that the log is not empty there. */
const BACKFILL = 400;

/** Seeks over fewer events than this are logged completely. */
const MAX_FULLY_LOGGED = 3000;

/** A seek to a time, or a search, mutes the log after this many events. Before that, a refill would cost more. */
const MAX_LOGGED_ON_THE_WAY = 2 * WINDOW;

/** Closer than this to a target, events are executed one by one, because a join counts as two. */
const ONE_BY_ONE = 16;

const AFTER_EVERYTHING: Position = { event: Infinity, injections: Infinity };

export class Seeker extends Runner {
  /** Null unless a seek is in progress. */
  private target: SeekTarget | null = null;
  /** The event at which the seek started, to show its progress. */
  private seekStart = 0;
  /** Whether the timelines include several branches of a lecture. */
  protected hasParts = false;

  get isSeeking(): boolean {
    return this.target !== null;
  }

  /** The event that is sought; null if there is no seek, or if its target is a time. */
  get destination(): number | null {
    return this.target?.event ?? null;
  }

  /** How much of the seek is done, from 0 to 1. */
  get progress(): number {
    if (this.target === null) return 1;
    const { events, nowUs } = this.simulation;
    const { event, timeUs } = this.target;
    if (timeUs !== null) return timeUs === 0 ? 1 : Math.min(1, nowUs / timeUs);
    return event <= this.seekStart ? 1 : Math.min(1, (events - this.seekStart) / (event - this.seekStart));
  }

  /** The target that leads back to where the run is now. */
  currentTarget(): SeekTarget {
    const { simulation, timeline, holdAfter } = this;
    const { events, nowUs } = simulation;
    if (holdAfter?.event === events)
      return { timeline, event: events, timeUs: null, injections: holdAfter.injections, thenUs: nowUs };
    return this.isAtEvent ? targetAfter(timeline, this.position) : { timeline, event: null, timeUs: nowUs };
  }

  // --- Starting a seek ---

  /** @param thenUs the clock goes on to this time, unless another event comes before. */
  goToEvent(event: number, thenUs = 0): void {
    this.goTo({ timeline: this.timeline, event: Math.max(event, this.firstEvent), timeUs: null, thenUs });
  }

  /**
   * To a virtual time of the current timeline, after all events of that time.
   * @param slackUs goes on to the last event that is at most this much later.
   */
  goToTime(timeUs: number, slackUs = 0): void {
    const within = Math.min(Math.max(timeUs, 0), this.limitUs);
    this.goTo({ timeline: this.timeline, event: null, timeUs: Math.floor(within), slackUs });
  }

  /** To an exact position and time, which may be between two events. */
  goToPosition(timeline: Timeline, { event, injections }: Position, timeUs: number): void {
    if (timeline !== this.timeline) this.state.leftAt = this.currentTarget();
    const thenUs = Math.max(timeUs, lastInjectionUs(timeline, { event, injections }));
    this.goTo({ timeline, event: Math.max(event, this.firstEvent), timeUs: null, injections, thenUs });
  }

  /** To a bookmark's exact position, or to the end of another marker's event. */
  goToMarker(marker: EventMarker): void {
    if (marker.kind === 'bookmark') this.goToPosition(this.timeline, marker, marker.timeUs);
    else this.goToEvent(marker.event, lastInjectionUs(this.timeline, marker));
  }

  /** To the furthest position that was executed on a timeline. */
  goToFrontier(timeline: Timeline): void {
    const { hasEnded, frontier } = this.tree.stateOf(timeline);
    this.goTo(hasEnded ? { timeline, event: null, timeUs: Infinity } : targetAfter(timeline, frontier));
  }

  /** To another timeline: to where the user left it, or to where it branched off. */
  switchTo(timeline: Timeline): void {
    if (timeline === this.timeline) return;
    this.state.leftAt = this.currentTarget();
    const common = lastCommonPosition(this.timeline, timeline);
    const start: SeekTarget = { timeline, event: Math.min(common.event, this.frontierOf(timeline)), timeUs: null };
    // The timeline may have been extended since the user left it.
    this.goTo({ ...(this.tree.stateOf(timeline).leftAt ?? start), timeline });
  }

  goTo(target: SeekTarget): void {
    this.holdAfter =
      target.timeUs === null && target.injections !== undefined
        ? { event: target.event, injections: target.injections }
        : null;
    const now = this.position;
    const shared = earlier(lastCommonPosition(this.timeline, target.timeline), now);
    const isOtherPart = target.timeline !== this.timeline && (this.hasParts || shared.event < 0);
    if (isOtherPart) this.tree.inherit(target.timeline);
    this.setTimeline(target.timeline);
    this.target = target;
    const canContinue = comparePositions(now, shared) === 0 && !this.hasMissedInjection() && !this.hasPassed(target);
    const from = this.chooseCheckpoint(target, shared);
    // Going on from here is as good as starting from a checkpoint that is not far ahead.
    if (!canContinue || from.events > now.event + BACKFILL) {
      this.restore(from, shared);
      this.replayInjections();
      // Only steps back on one timeline gain enough from this to make the user wait for it.
      if (!isOtherPart) this.approachWithCheckpoints(now.event - from.events, target);
    }
    this.seekStart = this.simulation.events;
    if (this.isAtEvent) this.replayInjections();
  }

  /** Whether the clock may have passed the time of the timeline's next injection. */
  private hasMissedInjection(): boolean {
    const next = this.nextInjection();
    return !this.isAtEvent && next !== undefined && next.afterEvent <= this.simulation.events;
  }

  private hasPassed(target: SeekTarget): boolean {
    const { events, nowUs } = this.simulation;
    if (target.timeUs !== null) return target.timeUs < nowUs;
    if (target.event !== events) return target.event < events;
    return !this.isAtEvent || isBeyond(this.position, target);
  }

  /**
   * The checkpoint to start from. It is early enough to log the events before the target.
   * @param shared up to here, the current log is valid for the target's timeline too.
   * @param backfill how many events before the target must be logged.
   */
  private chooseCheckpoint(target: SeekTarget, shared: Position, backfill = BACKFILL): Checkpoint {
    const latestUpTo = (position: Position) =>
      this.tree.findCheckpoint(target.timeline, position, (each) => isAtOrBefore(each, target)) ?? this.origin;
    const nearest = latestUpTo(AFTER_EVERYTHING);
    const logFrom = Math.max(this.firstEvent, (target.event ?? nearest.events) - backfill);
    const isLogged = comparePositions(positionOf(nearest), shared) <= 0 && this.log.coversFrom(logFrom);
    return isLogged || nearest.events <= logFrom ? nearest : latestUpTo({ event: logFrom, injections: Infinity });
  }

  /**
   * Takes a checkpoint each time the distance to a target in the past is halved. This makes the
   * next steps back cheap. In a large run a checkpoint costs more than thousands of events, so
   * there is only one, close to the target.
   */
  private approachWithCheckpoints(distance: number, { event, timeUs }: SeekTarget): void {
    if (distance < 64) return;
    const end = event ?? this.simulation.events + distance;
    const isLarge = this.simulation.world.size > MAX_FULLY_LOGGED;
    const near = isLarge ? MAX_FULLY_LOGGED : 32;
    for (let rest = end - this.simulation.events; rest > near; rest = end - this.simulation.events) {
      const count = rest >> 1;
      if (event !== null) this.muteLogIfFarFrom(event);
      if (this.forward(timeUs ?? Infinity, count) < count || this.simulation.events > end) break;
      if (!isLarge || end - this.simulation.events <= near)
        this.state.checkpoints.keepRecent(this.simulation.snapshot());
    }
    if (event !== null && this.simulation.events > event) this.correctOvershoot(event);
  }

  // --- Executing a seek ---

  /** Executes at most `limit` events of the seek. @returns whether it is complete. */
  continueSeek(limit: number): boolean {
    const { target } = this;
    if (target === null) return true;
    const hasArrived =
      target.timeUs === null ? this.runToEvent(target.event, limit) : this.skim(this.seekStart, target.timeUs, limit);
    if (!hasArrived) return false;
    if (target.timeUs !== null && target.slackUs) {
      const { simulation } = this;
      while (simulation.nextEventUs <= target.timeUs + target.slackUs && this.forward(simulation.nextEventUs) > 0);
    }
    this.target = null;
    if (target.timeUs === null && this.simulation.events === target.event) {
      this.replayInjections(target.thenUs);
      this.advanceClock(target.thenUs ?? 0);
      this.recordProgress();
    }
    this.endSkim();
    return true;
  }

  finishSeek(): void {
    while (!this.continueSeek(100_000)) {
      // Continue.
    }
  }

  /** Takes the clock back to the last event or injection, at once. */
  protected returnToLastEvent(): void {
    if (this.isAtEvent) return;
    this.goTo(targetAfter(this.timeline, this.position));
    this.finishSeek();
  }

  /** The run stays where it is. */
  cancelSeek(): void {
    this.target = null;
    if (this.log.isMuted) this.refillLog();
  }

  /**
   * Executes at most `limit` events of a seek or a search, and mutes the log if the way from its first
   * event is long. Call `endSkim` at the destination.
   * @returns whether the run has reached the time, or its end.
   */
  skim(fromEvent: number, untilUs: number, limit: number): boolean {
    if (this.simulation.events - fromEvent > MAX_LOGGED_ON_THE_WAY) this.log.mute(true);
    return this.forward(untilUs, limit) < limit;
  }

  /**
   * If the log is muted, fills it as far back as playing would have.
   * @param event the destination, if a search has passed it.
   */
  endSkim(event?: number): void {
    if (!this.log.isMuted) return;
    this.log.mute(false);
    if (event === undefined) this.refillLog(WINDOW);
    else this.executeAgain({ timeline: this.timeline, event, timeUs: null }, event, WINDOW);
  }

  /** @returns whether the run has reached the event, or its end. */
  private runToEvent(event: number, limit: number, backfill = BACKFILL): boolean {
    let handled = 0;
    while (this.simulation.events < event) {
      if (handled >= limit) return false;
      this.muteLogIfFarFrom(event, backfill);
      const count = Math.min(limit - handled, this.batchSizeTowards(event, backfill));
      const done = this.forward(Infinity, count);
      handled += done;
      if (done < count) return true;
      if (this.simulation.events > event && count > 1) this.correctOvershoot(event);
    }
    return true;
  }

  /** Half the distance, because a batch can overshoot. A muted batch ends where logging starts. */
  private batchSizeTowards(event: number, backfill: number): number {
    const distance = event - this.simulation.events;
    const batch = distance <= ONE_BY_ONE ? 1 : Math.floor(distance / 2);
    const unlogged = this.countUnlogged(event, backfill);
    return this.log.isMuted && unlogged > 0 ? Math.min(batch, unlogged) : batch;
  }

  /** If many processes joined at once, a batch has passed the event. Goes back to it. */
  private correctOvershoot(event: number): void {
    this.recordProgress();
    const position = { event, injections: this.position.injections };
    this.restore(this.tree.findCheckpoint(this.timeline, position, ({ events }) => events < event) ?? this.origin);
    while (this.simulation.events < event && this.forward(Infinity, 1) === 1) {
      // Continue.
    }
  }

  // --- The log ---

  /** How many of the events up to this one need no entry. The margin keeps the next steps back within the log. */
  private countUnlogged(event: number, backfill: number): number {
    return event - this.simulation.events - backfill - BACKFILL;
  }

  private muteLogIfFarFrom(event: number, backfill = BACKFILL): void {
    const unlogged = this.countUnlogged(event, backfill);
    if (unlogged > MAX_FULLY_LOGGED) this.log.mute(true);
    else if (unlogged <= 0) this.log.mute(false);
  }

  /** After a muted run: keeps a checkpoint, and plays on until the log has entries. */
  playUntilLogged(): void {
    if (!this.log.isMuted) return;
    if (this.isAtEvent) this.state.checkpoints.keepRecent(this.simulation.snapshot());
    this.log.mute(false);
    this.forward(Infinity, 2 * BACKFILL);
  }

  /** Executes the last events again if they were not logged. */
  refillLog(backfill = BACKFILL): void {
    this.log.mute(false);
    if (this.isSeeking || this.log.coversFrom(Math.max(this.firstEvent, this.position.event - backfill))) return;
    const here = this.currentTarget();
    const { event } = this.position;
    this.executeAgain(here, event, backfill);
    this.target = here;
    this.seekStart = event;
    this.finishSeek();
  }

  /** Goes back, and then to the last event of a target in the past, so that this many events before it are logged. */
  private executeAgain(target: SeekTarget, event: number, backfill: number): void {
    this.restore(this.chooseCheckpoint(target, this.position, backfill));
    this.replayInjections();
    this.runToEvent(event, Infinity, backfill);
  }
}

function isAtOrBefore(checkpoint: Checkpoint, target: SeekTarget): boolean {
  if (target.timeUs !== null) return checkpoint.nowUs <= target.timeUs;
  return !isBeyond(positionOf(checkpoint), target);
}

function isBeyond(position: Position, target: SeekTarget & { readonly timeUs: null }): boolean {
  const { timeline, event, injections = Infinity, thenUs = 0 } = target;
  if (comparePositions(position, { event, injections }) > 0) return true;
  const last = timeline.injections[position.injections - 1];
  return last?.afterEvent === event && (last.atUs ?? 0) > thenUs;
}

/** Right after the last event or injection of a position. */
function targetAfter(timeline: Timeline, position: Position): SeekTarget {
  return { timeline, event: position.event, timeUs: null, thenUs: lastInjectionUs(timeline, position) };
}

function lastInjectionUs(timeline: Timeline, { injections }: Position): number {
  return timeline.injections[injections - 1]?.atUs ?? 0;
}
