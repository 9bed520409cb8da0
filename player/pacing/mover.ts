/** Moves the player for one slice of time, in chunks of events between which it reads the clock. */
import type { Clock, IsTimeUp } from '../clock.ts';
import type { Player } from '../time-travel/player.ts';
import type { Speed } from './speed.ts';

/** Played backwards at full speed, the whole run takes this time. */
const FULL_REWIND_US = 20_000_000;

export class Mover {
  private readonly player: Player;
  private readonly clock: Clock;
  /** The part of a microsecond, or of an event, that is left over for the next slice. */
  private remainder = 0;
  /** The number of events that take about two milliseconds. */
  private chunk = 256;
  /** Rises with each slice that was too short for its work, and falls with each other one. */
  private lag = 0;

  constructor(player: Player, clock: Clock) {
    this.player = player;
    this.clock = clock;
  }

  /** Whether the run is slower than the chosen speed. */
  get isLagging(): boolean {
    return this.lag > 3;
  }

  /** Call it when the speed changes. */
  reset(): void {
    this.remainder = 0;
    this.lag = 0;
  }

  continueSeek(isTimeUp: IsTimeUp): void {
    do {
      if (this.runChunk(() => this.player.continueSeek(this.chunk))) return;
    } while (!isTimeUp());
  }

  playForward(speed: Exclude<Speed, { kind: 'hops' }>, elapsedMs: number, isTimeUp: IsTimeUp): void {
    if (speed.kind === 'max') this.playAtFullSpeed(isTimeUp);
    else if (speed.kind === 'time') this.playTime(elapsedMs * 1000 * speed.factor, isTimeUp);
    else this.player.forward(Infinity, this.takeWholeUnits((elapsedMs / 1000) * speed.perSecond));
  }

  playBack(speed: Speed, elapsedMs: number, isTimeUp: IsTimeUp): void {
    const { simulation } = this.player;
    if (speed.kind === 'events') {
      const events = this.takeWholeUnits((elapsedMs / 1000) * speed.perSecond);
      if (events === 0) return;
      this.player.goToEvent(simulation.events - events);
    } else {
      const factor = speed.kind === 'time' ? speed.factor : this.player.limitUs / FULL_REWIND_US;
      this.player.goToTime(simulation.nowUs - this.takeWholeUnits(elapsedMs * 1000 * factor));
    }
    this.continueSeek(isTimeUp);
  }

  /** @returns whether the search that began at that event has reached the end of the run. */
  searchChunk(fromEvent: number): boolean {
    return this.runChunk(() => this.player.skim(fromEvent, Infinity, this.chunk));
  }

  /** @returns whether the run has reached that time, or its end. */
  private playChunk(untilUs = Infinity): boolean {
    return this.runChunk(() => this.player.forward(untilUs, this.chunk) < this.chunk);
  }

  private playAtFullSpeed(isTimeUp: IsTimeUp): void {
    this.player.log.mute(true);
    do {
      if (this.playChunk()) return;
    } while (!isTimeUp());
  }

  private playTime(elapsedUs: number, isTimeUp: IsTimeUp): void {
    const { simulation } = this.player;
    // A live network does not wait for a pause or a slow frame, so the session must catch up with it.
    const catchUp = simulation.plan.live?.isOver === false ? 2 : 1;
    const untilUs = simulation.nowUs + this.takeWholeUnits(catchUp * elapsedUs);
    do {
      if (this.playChunk(untilUs)) {
        this.lag = Math.max(0, this.lag - 1);
        return;
      }
    } while (!isTimeUp());
    // The rest is dropped: the run could never catch up.
    this.lag++;
  }

  /** What is due now, in whole microseconds or events. The fraction is kept for the next call. */
  private takeWholeUnits(more: number): number {
    this.remainder += more;
    const whole = Math.floor(this.remainder);
    this.remainder -= whole;
    return whole;
  }

  /** Does a chunk of work, and adapts the size of the next chunk to the time that it took. */
  private runChunk<T>(work: () => T): T {
    const started = this.clock.now();
    const result = work();
    const tookMs = this.clock.now() - started;
    if (tookMs > 4) this.chunk = Math.max(16, this.chunk >> 1);
    else if (tookMs < 1) this.chunk = Math.min(65_536, this.chunk << 1);
    return result;
  }
}
