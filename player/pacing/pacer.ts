/**
 * Plays a run hop by hop, for an audience. Each message of the followed request takes the same real
 * time, whatever its latency. A result or a fault stays for a moment, and the rest passes quickly.
 *
 * This class needs no knowledge of the future, so it also serves live networks, lessons and very
 * large runs. All others get `StepPacer`, which also follows changes.
 */
import type { InFlight, OperationRecord } from '../../sim/index.ts';
import type { IsTimeUp } from '../clock.ts';
import type { Follower } from '../step-by-step/follower.ts';
import type { PlaybackStep } from '../step-by-step/step.ts';
import type { Player } from '../time-travel/player.ts';
import type { Injection } from '../timeline/timeline.ts';
import type { Pace } from './speed.ts';

export const HOP_MS = 750;
/** A request that takes longer than this is retrying, and the rest of it plays faster. */
const PATIENCE_MS = 16 * HOP_MS;
const HURRY_FACTOR = 6;
/** How long the clock stands still after a result or a fault. */
export const DWELL_MS = 1400;
/** A whole scenario without requests and faults would take this long, or less. */
const IDLE_RUN_MS = 20_000;
const MIN_IDLE_US_PER_MS = 4000;

export interface PacerOptions {
  readonly player: Player;
  readonly follower: Follower;
  /** Whether each injection of a replay is shown on its own. */
  readonly pacesInjections: boolean;
}

export class Pacer {
  /** Whether the run waits for the search for its next step. */
  isLookingAhead = false;
  protected readonly player: Player;
  protected readonly follower: Follower;
  private readonly pacesInjections: boolean;
  /** The latest injection that the audience has seen, and the request that it began in a recording. */
  private seen: Injection | undefined;
  private recorded: OperationRecord | null = null;
  protected dwellMs = 0;
  /** How long the pending request has been playing. */
  protected requestMs = 0;
  /** The message that arrives next, and the real time until then. */
  private hop: { readonly flight: InFlight; leftMs: number } | null = null;

  constructor({ player, follower, pacesInjections }: PacerOptions) {
    this.player = player;
    this.follower = follower;
    this.pacesInjections = pacesInjections;
  }

  /** From 0 to 1 while the steps up to this moment are being found; otherwise null. */
  get progress(): number | null {
    return null;
  }

  /** The step that the picture shows. Null leaves the choice to the follower. */
  readStep(): PlaybackStep | null {
    return null;
  }

  /** Gives the picture to the list of steps, if the pacer has one. */
  showSteps(): void {}

  /** Leaves the picture to the followed request. */
  hideSteps(): void {}

  /** Starts a seek to the ending of a repair, if the picture has steps, and one comes within this millisecond. */
  goToEnding(_untilUs: number): void {}

  /** Call this when the user has moved the run, or changed its pace. */
  reset(_pace: Pace): void {
    this.dwellMs = 0;
    this.requestMs = 0;
    this.hop = null;
    this.isLookingAhead = false;
  }

  /** @returns whether the run has reached what the user waits for: a step, or the result of an own request. */
  play(elapsedMs: number, isTimeUp: IsTimeUp, _pace: Pace): boolean {
    return this.playFrame(elapsedMs, isTimeUp, (ms) => this.playBackground(ms, isTimeUp));
  }

  /**
   * In real time, a request by hand played hop by hop, so its replay does too.
   * @returns false if this frame has no such request, and nothing was played.
   */
  playRecordedRequest(elapsedMs: number, isTimeUp: IsTimeUp): boolean {
    const { player } = this;
    if (!this.pacesInjections || player.isOnBranch) return false;
    this.showInjection();
    if (this.dwellMs > 0 || (this.recorded !== null && this.isPending(this.recorded))) {
      this.playFrame(elapsedMs, isTimeUp, () => {
        this.recorded = null;
      });
      return true;
    }
    const ahead = player.timeline.injections.slice(player.position.injections);
    const { atUs = Infinity } = ahead.find(({ action }) => action.kind === 'operation') ?? {};
    return atUs <= player.simulation.nowUs + Math.ceil(elapsedMs * 1000) && this.playUntil(atUs, isTimeUp);
  }

  /** @param playIdle gets the real time in which no request is pending. */
  private playFrame(elapsedMs: number, isTimeUp: IsTimeUp, playIdle: (ms: number) => void): boolean {
    const { follower, player } = this;
    this.showInjection();
    let leftMs = this.spendTime(elapsedMs);
    while (leftMs > 0 && this.dwellMs === 0 && !player.isAtEnd) {
      const request = follower.current(true, false);
      if (request === null || request.endUs !== null) {
        this.requestMs = 0;
        playIdle(leftMs);
        break;
      }
      leftMs = this.playRequest(request, leftMs, isTimeUp);
      if (!this.isPending(request)) {
        this.requestMs = 0;
        this.dwellMs = DWELL_MS;
        return follower.own?.id === request.id;
      }
      if (isTimeUp()) break;
    }
    return false;
  }

  /** @returns the part of a frame's real time in which the run moves. */
  protected spendTime(elapsedMs: number): number {
    this.requestMs += elapsedMs;
    const leftMs = elapsedMs * (this.requestMs > PATIENCE_MS ? HURRY_FACTOR : 1) - this.dwellMs;
    this.dwellMs = Math.max(0, -leftMs);
    return leftMs;
  }

  /** Turns to an injection that the run has just replayed. @returns whether there is one. */
  protected showInjection(): boolean {
    const { timeline, position, simulation, isOnBranch } = this.player;
    const injection = timeline.injections[position.injections - 1];
    if (!this.pacesInjections || injection === this.seen) return false;
    this.seen = injection;
    if (simulation.injections.at(-1)?.atUs !== simulation.nowUs) return false;
    if (isOnBranch) return true;
    const isRequest = injection.action.kind === 'operation';
    if (isRequest) this.recorded = this.follower.showNewest();
    if (!isRequest || this.recorded?.endUs !== null) this.dwellMs = DWELL_MS;
    return true;
  }

  /** Plays up to the next request or fault. */
  private playBackground(ms: number, isTimeUp: IsTimeUp): void {
    const { follower, player } = this;
    const { simulation } = player;
    const { begun, lastDisturbanceUs } = simulation;
    const isFree = follower.own === null;
    const hasRequest = () => isFree && simulation.begun > begun;
    const hasFault = () => simulation.lastDisturbanceUs !== lastDisturbanceUs;
    const isOver = () => hasRequest() || hasFault() || isTimeUp();
    this.fastForward(ms, isOver);
    if (hasRequest() || hasFault()) this.hideSteps();
    if (hasRequest() ? follower.showNewest()?.endUs !== null : hasFault()) this.dwellMs = DWELL_MS;
  }

  /** Plays up to the next event of a request. @returns the real time that is left. */
  private playRequest(request: OperationRecord, ms: number, isTimeUp: IsTimeUp): number {
    const { log } = this.player;
    const isOver = () => log.entries.at(-1)?.operation === request.id || !this.isPending(request) || isTimeUp();
    const flight = this.findNextArrival(request);
    // The request waits for a connection or for a timeout.
    if (flight === undefined) return this.fastForward(ms, isOver);
    return this.playHop(flight, HOP_MS * this.shareLeft(flight), ms, isOver);
  }

  /** Moves a message that takes `hopMs` in all. @returns the real time that is left. */
  protected playHop(flight: InFlight, hopMs: number, ms: number, isOver: () => boolean): number {
    if (this.hop?.flight.sequence !== flight.sequence) this.hop = { flight, leftMs: hopMs };
    const { hop } = this;
    const { nowUs } = this.player.simulation;
    const aheadUs = flight.arrivesAtUs - nowUs;
    const share = ms >= hop.leftMs ? 1 : ms / hop.leftMs;
    if (share === 1 || aheadUs > 0) this.playUntil(nowUs + Math.floor(share * aheadUs), isOver);
    const usedMs = Math.min(ms, hop.leftMs);
    hop.leftMs -= usedMs;
    return ms - Math.max(usedMs, 1);
  }

  private findNextArrival(request: OperationRecord): InFlight | undefined {
    return this.follower.findFlights(request).find(({ arrivesAtUs }) => arrivesAtUs < Infinity);
  }

  /** Messages that travel together share their time, even if they have no latency. */
  protected shareLeft({ sentAtUs, arrivesAtUs, cause }: InFlight): number {
    if (arrivesAtUs === sentAtUs) return cause === this.hop?.flight.cause ? 0 : 1;
    return (arrivesAtUs - this.player.simulation.nowUs) / (arrivesAtUs - sentAtUs);
  }

  protected get idleUsPerMs(): number {
    const { durationUs } = this.player.log.plan;
    return Math.max(MIN_IDLE_US_PER_MS, durationUs / IDLE_RUN_MS);
  }

  /** @returns the real time that is left. */
  private fastForward(ms: number, isOver: () => boolean): number {
    const { simulation } = this.player;
    const usPerMs = this.idleUsPerMs;
    const untilUs = simulation.nowUs + Math.ceil(ms * usPerMs);
    return this.playUntil(untilUs, isOver) ? (untilUs - simulation.nowUs) / usPerMs : 0;
  }

  /** @returns whether `isOver` or an injection has stopped the run. */
  protected playUntil(untilUs: number, isOver: () => boolean): boolean {
    const { player } = this;
    const step = () => (this.pacesInjections ? player.stepForward(untilUs) : player.forward(untilUs, 1) > 0);
    while (step()) if (this.showInjection() || isOver()) return true;
    return false;
  }

  private isPending({ id }: OperationRecord): boolean {
    return this.player.simulation.world.pending().some((each) => each.id === id);
  }
}
