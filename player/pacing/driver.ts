/**
 * Plays the run in real time, in slices short enough that input is handled at once. Frames come at
 * a fixed rate, however many events there are. While the run is paused, the driver does no work.
 */

import type { Clock, IsTimeUp } from '../clock.ts';
import { type Player, readMoment } from '../time-travel/player.ts';
import type { EventMarker, MarkerFilter } from '../timeline/event-markers.ts';
import { compareMoments, type Place, type Timeline } from '../timeline/timeline.ts';
import { FrameRate, type Load } from './frame-rate.ts';
import { findNextKnownMarker, findPreviousMarker, type MarkerSearch } from './marker-search.ts';
import { Mover } from './mover.ts';
import type { Pacer } from './pacer.ts';
import type { Pace } from './speed.ts';

/** What the driver reports on its own. */
export type DriverReport =
  /** The run reached its end (or its beginning, when it was played backwards), and was paused. */
  | { readonly kind: 'stopped'; readonly at: 'end' | 'beginning' }
  /** The run was paused at a stop of a lecture. */
  | { readonly kind: 'arrived' }
  /** `which` is the filter of the search. Other markers of the same event may match it too. */
  | { readonly kind: 'found'; readonly marker: EventMarker; readonly which: MarkerFilter }
  | { readonly kind: 'nothing found'; readonly direction: 1 | -1 };

export interface DriverOptions {
  readonly player: Player;
  readonly clock: Clock;
  readonly pace: Pace;
  readonly pacer: Pacer;
  /** Draws a frame. The driver measures how long this takes, and draws less often if it is slow. */
  readonly draw: () => void;
  /** Where a run that plays from here must pause. */
  readonly findStop?: (direction: 1 | -1) => Place | null;
  /** Works on a step back. @returns whether the run has arrived there. */
  readonly stepBack?: (isTimeUp: IsTimeUp) => boolean;
  /** Called after each slice, also if no frame follows. */
  readonly afterSlice?: () => void;
  readonly report: (report: DriverReport) => void;
  /** Called when the engine throws: the run cannot continue. */
  readonly fail: (error: unknown) => void;
}

/** The length of a slice of work. Pending input is handled after it. */
const SLICE_MS = 8;
/** If the whole process was suspended for longer than this, the run does not catch up. */
const MAX_STEP_MS = 200;
/** At full speed, only this many events before each frame are logged. */
const LOGGED_BEFORE_FRAME = 250;

export class Driver {
  pace: Pace;
  private readonly player: Player;
  private readonly clock: Clock;
  private readonly options: DriverOptions;
  private readonly mover: Mover;
  private readonly frames = new FrameRate();
  /** A search forward that is in progress. */
  private search: MarkerSearch | null = null;
  /** Where the lecture pauses next; null if it does not. Undefined until the run plays again. */
  private nextStop: Place | null | undefined;
  /** After the seek in progress, the run goes on to an ending up to this time. */
  private endingUntilUs: number | null = null;
  private lastMs: number;
  /** Cancels the next tick. */
  private pending: (() => void) | null = null;
  private stopped = false;
  private readonly deferred = new Set<() => void>();

  constructor(options: DriverOptions) {
    this.options = options;
    this.player = options.player;
    this.clock = options.clock;
    this.mover = new Mover(options.player, options.clock);
    this.pace = options.pace;
    this.lastMs = options.clock.now();
  }

  /** Whether the run is slower than the chosen speed. */
  get isLagging(): boolean {
    return this.mover.isLagging;
  }

  get isSearching(): boolean {
    return this.search !== null;
  }

  get isBusy(): boolean {
    return this.pace.playing || this.player.isSeeking || this.search !== null;
  }

  /**
   * The target of the seek in progress, or else the current event. The next step counts from it.
   */
  private get destinationEvent(): number {
    return this.player.destination ?? this.player.simulation.events;
  }

  private get load(): Load {
    if (!this.isBusy) return 'idle';
    if (!this.pace.playing) return 'seeking';
    const isOutrun = this.pace.speed.kind === 'max' || this.isLagging || this.options.pacer.isLookingAhead;
    return this.search !== null || this.player.isSeeking || isOutrun ? 'saturated' : 'playing';
  }

  /** Whether the run is so fast that only the last events before each frame are logged. */
  private get isAtFullSpeed(): boolean {
    const { playing, direction, speed } = this.pace;
    const isElsewhere = this.player.isSeeking || this.search !== null || this.player.isAtEnd;
    return playing && direction === 1 && speed.kind === 'max' && !isElsewhere;
  }

  // --- Commands ---

  setPace(pace: Pace): void {
    if (pace.playing && !this.pace.playing) this.lastMs = this.clock.now();
    const wasAtFullSpeed = this.isAtFullSpeed;
    // At full speed the exact event does not matter, so the run plays on until the log has entries.
    if (wasAtFullSpeed && !pace.playing) this.player.playUntilLogged();
    this.pace = pace.playing ? pace : toPaused(pace);
    this.setStop(undefined);
    this.mover.reset();
    this.options.pacer.reset(pace);
    if (!pace.playing || (wasAtFullSpeed && !this.isAtFullSpeed)) this.player.refillLog();
    this.wake();
  }

  pauseIfPlaying(): void {
    if (this.pace.playing) this.setPace({ ...this.pace, playing: false });
  }

  /** Moves by a number of events; a negative number goes back. */
  step(count: number): void {
    const from = this.destinationEvent;
    this.halt();
    this.player.goToEvent(from + count);
    this.wake();
  }

  /** @param thenUs see `Player.goToEvent`. */
  seekEvent(event: number, thenUs = 0): void {
    this.halt();
    this.player.goToEvent(event, thenUs);
    this.wake();
  }

  /** @param slackUs see `Player.goToTime`. It also leads to an ending, which is a step without an event. */
  seekTime(timeUs: number, slackUs = 0): void {
    this.halt();
    this.endingUntilUs = slackUs > 0 ? timeUs + slackUs : null;
    this.player.goToTime(timeUs, slackUs);
    this.wake();
  }

  switchTo(timeline: Timeline): void {
    this.halt();
    this.player.switchTo(timeline);
    this.wake();
  }

  seekMarker(direction: 1 | -1, which: MarkerFilter, bookmarks: readonly EventMarker[]): void {
    const { player } = this;
    const search = { which, from: this.destinationEvent, bookmarks };
    this.halt();
    if (direction === 1) {
      this.search = search;
      // All markers up to the frontier are known, so the search starts there.
      const frontier = player.frontierOf(player.timeline);
      if (findNextKnownMarker(search, player) === null && frontier > search.from) player.goToEvent(frontier);
    } else {
      this.endSearch(findPreviousMarker(search, player), which, direction);
    }
    this.wake();
  }

  /** Stops a search or a seek where it is. */
  halt(): void {
    this.search = null;
    this.endingUntilUs = null;
    this.setStop(undefined);
    this.player.cancelSeek();
  }

  /** Requests a frame soon, because the user waits for a response. */
  redraw(): void {
    this.frames.isAwaited = true;
    this.wake();
  }

  /**
   * Does other work after pending input, unless the session has ended by then.
   * @returns a function that cancels it.
   */
  defer(work: () => void): () => void {
    const run = () => {
      try {
        if (this.deferred.delete(run) && !this.stopped) work();
      } catch (error) {
        this.options.fail(error);
      }
    };
    this.deferred.add(run);
    const cancel = this.options.clock.soon(run);
    return () => {
      this.deferred.delete(run);
      cancel();
    };
  }

  /** Defers one slice of work, and then draws a frame. */
  deferSlice(work: (isTimeUp: IsTimeUp) => void): void {
    this.defer(() => {
      // The tick must be due before a further slice that the work defers, which would postpone it again.
      this.wake();
      work(this.startSlice());
    });
  }

  /** @returns whether a slice of work that begins now must end. */
  startSlice(): IsTimeUp {
    const endMs = this.clock.now() + SLICE_MS;
    return () => this.clock.now() >= endMs;
  }

  /** Does all deferred work at once, and the work that this defers. */
  finishDeferred(): void {
    for (const run of this.deferred) run();
  }

  stop(): void {
    this.stopped = true;
    this.pending?.();
    this.pending = null;
  }

  // --- The loop ---

  /** Something has changed: draws a frame when the next one is due. */
  wake(): void {
    if (this.stopped) return;
    this.frames.isWanted = true;
    this.pending?.();
    this.pending = this.clock.soon(this.tick);
  }

  private readonly tick = (): void => {
    this.pending = null;
    const now = this.clock.now();
    const elapsedMs = Math.min(now - this.lastMs, MAX_STEP_MS);
    this.lastMs = now;
    const end = now + SLICE_MS;
    // After the last change, one more frame is drawn.
    if (this.isBusy) this.frames.isWanted = true;
    try {
      this.elapse(elapsedMs, () => this.clock.now() >= end);
    } catch (error) {
      this.stop();
      this.options.fail(error);
      return;
    }
    this.frames.drawIfDue(this.load, () => this.clock.now(), this.draw);
    this.schedule();
  };

  /** Plays what is due after a time on the user's clock, or until `isTimeUp`. */
  elapse(elapsedMs: number, isTimeUp: IsTimeUp): void {
    if (this.player.isSeeking) this.continueSeek(isTimeUp);
    else if (this.search !== null) this.continueSearch(this.search, isTimeUp);
    else if (this.pace.playing) this.play(elapsedMs, isTimeUp);
    this.options.afterSlice?.();
  }

  private continueSeek(isTimeUp: IsTimeUp): void {
    this.mover.continueSeek(isTimeUp);
    if (this.player.isSeeking || this.endingUntilUs === null) return;
    this.options.pacer.goToEnding(this.endingUntilUs);
    this.endingUntilUs = null;
  }

  private schedule(): void {
    if (this.stopped) return;
    if (!this.isBusy && !this.frames.isWanted) return;
    const untilFrameMs = this.frames.nextMs(this.load) - this.clock.now();
    const hasWork = this.load === 'saturated' || this.load === 'seeking';
    this.pending?.();
    this.pending =
      hasWork || untilFrameMs <= 0 ? this.clock.soon(this.tick) : this.clock.after(untilFrameMs, this.tick);
  }

  private readonly draw = (): void => {
    if (this.isAtFullSpeed) {
      this.player.log.mute(false);
      this.player.forward(Infinity, LOGGED_BEFORE_FRAME);
    }
    this.options.draw();
  };

  private play(elapsedMs: number, isTimeUp: IsTimeUp): void {
    const { direction } = this.pace;
    if (this.nextStop === undefined) this.setStop(this.options.findStop?.(direction) ?? null);
    if (direction === 1) this.playForward(elapsedMs, isTimeUp);
    else if (this.pace.steps === undefined) this.playBack(elapsedMs, isTimeUp);
    else if (this.options.stepBack?.(isTimeUp)) this.pace = toNextPace(this.pace);
  }

  private playForward(elapsedMs: number, isTimeUp: IsTimeUp): void {
    const { speed } = this.pace;
    const { pacer } = this.options;
    if (speed.kind === 'hops') {
      const hasArrived = pacer.play(elapsedMs * (speed.factor ?? 1), isTimeUp, this.pace);
      // A lecture plays on after the result of the teacher's request.
      if (hasArrived && (!this.nextStop || this.pace.steps !== undefined)) this.pace = toNextPace(this.pace);
    } else if (speed.kind !== 'time' || speed.factor !== 1 || !pacer.playRecordedRequest(elapsedMs, isTimeUp)) {
      this.mover.playForward(speed, elapsedMs, isTimeUp);
    }
    if (!this.returnToStop() && this.player.isAtEnd && !this.player.isSeeking) this.stopAt('end');
  }

  /** A move back is a seek, which may outlast its slice. So the next slice looks where it has led. */
  private playBack(elapsedMs: number, isTimeUp: IsTimeUp): void {
    const { simulation, firstEvent } = this.player;
    if (this.returnToStop()) return;
    if (simulation.events <= firstEvent && simulation.nowUs === 0) this.stopAt('beginning');
    else this.mover.playBack(this.pace.speed, elapsedMs, isTimeUp);
  }

  private setStop(stop: Driver['nextStop']): void {
    const bound = stop && this.pace.direction === 1 ? { timeline: stop.timeline.id, us: stop.moment.timeUs } : null;
    if (stop || this.nextStop) this.player.bound = bound;
    this.nextStop = stop;
  }

  /** A slice may pass a stop. The run then returns to it, so that no pace needs to know of stops. */
  private returnToStop(): boolean {
    const { player, nextStop } = this;
    if (nextStop?.timeline !== player.timeline) return false;
    const here = readMoment(player);
    // A seek to a time ends after all events of that time, so it never passes a stop at time 0.
    const isReached =
      this.pace.direction === 1 ? compareMoments(here, nextStop.moment) >= 0 : here.timeUs <= nextStop.moment.timeUs;
    if (!isReached) return false;
    this.pace = toPaused(this.pace);
    this.setStop(undefined);
    player.goToPosition(nextStop.timeline, nextStop.moment, nextStop.moment.timeUs);
    player.finishSeek();
    player.refillLog();
    this.options.report({ kind: 'arrived' });
    return true;
  }

  private continueSearch(search: MarkerSearch, isTimeUp: IsTimeUp): void {
    let marker = findNextKnownMarker(search, this.player);
    while (marker === null) {
      const isOver = this.mover.searchChunk(search.from);
      marker = findNextKnownMarker(search, this.player);
      if (isOver) break;
      if (marker === null && isTimeUp()) return;
    }
    this.player.endSkim(marker?.event);
    this.endSearch(marker, search.which, 1);
    if (marker !== null) this.mover.continueSeek(isTimeUp);
  }

  private endSearch(marker: EventMarker | null, which: MarkerFilter, direction: 1 | -1): void {
    this.search = null;
    if (marker !== null) this.player.goToMarker(marker);
    this.options.report(marker === null ? { kind: 'nothing found', direction } : { kind: 'found', marker, which });
  }

  private stopAt(at: 'end' | 'beginning'): void {
    this.pace = toPaused(this.pace);
    this.player.refillLog();
    this.options.report({ kind: 'stopped', at });
  }
}

/** A pause cancels the steps that are left. */
function toPaused(pace: Pace): Pace {
  return { ...(pace.steps === undefined ? pace : (pace.afterwards ?? pace)), playing: false };
}

/** The pace after a step, or after the result of the user's own request. */
function toNextPace(pace: Pace): Pace {
  const { steps = 1, afterwards = toPaused(pace) } = pace;
  return steps > 1 ? { ...pace, steps: steps - 1 } : afterwards;
}
