/**
 * Plays a run hop by hop, for an audience. Each message of the followed request takes the same real
 * time, whatever its latency. Between requests, so does each message that changes the picture. A
 * result, a change or a fault stays for a moment, and the rest passes quickly.
 */
import type { InFlight, OperationRecord } from '../../sim/index.ts';
import type { ChangeFollower } from '../changes/follower.ts';
import type { Change } from '../changes/scout.ts';
import type { Follower } from '../view/follower.ts';
import type { IsTimeUp } from './mover.ts';
import type { Player } from './player.ts';
import type { Injection } from './timeline.ts';

const HOP_MS = 750;
/** A request that takes longer than this is retrying, and the rest of it plays faster. */
const PATIENCE_MS = 16 * HOP_MS;
const HURRY_FACTOR = 6;
/** How long the clock stands still after a result or a fault. */
const DWELL_MS = 1400;
/** A whole scenario without requests and faults would take this long, or less. */
const IDLE_RUN_MS = 20_000;
const MIN_IDLE_US_PER_MS = 4000;

export interface PacerOptions {
  readonly player: Player;
  readonly follower: Follower;
  readonly changes: ChangeFollower;
  /** Whether each injection of a replay is shown on its own. */
  readonly pacesInjections: boolean;
}

export class Pacer {
  private readonly player: Player;
  private readonly follower: Follower;
  private readonly changes: ChangeFollower;
  private readonly pacesInjections: boolean;
  /** The latest injection that the audience has seen, and the request that it began in a recording. */
  private seen: Injection | undefined;
  private recorded: OperationRecord | null = null;
  private dwellMs = 0;
  /** How long the pending request has been playing. */
  private requestMs = 0;
  /** The message that arrives next, and the real time until then. */
  private hop: { readonly flight: InFlight; leftMs: number } | null = null;

  constructor({ player, follower, changes, pacesInjections }: PacerOptions) {
    this.player = player;
    this.follower = follower;
    this.changes = changes;
    this.pacesInjections = pacesInjections;
  }

  /** Call this when the user has moved the run, or changed its pace. */
  reset(): void {
    this.dwellMs = 0;
    this.requestMs = 0;
    this.hop = null;
  }

  /** @returns whether the user's own request has just ended. */
  play(elapsedMs: number, isTimeUp: IsTimeUp): boolean {
    this.changes.noticeSeek();
    const hasResult = this.playFrame(elapsedMs, isTimeUp, (ms) => this.playBackground(ms, isTimeUp));
    this.changes.notePosition();
    return hasResult;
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
    this.requestMs += elapsedMs;
    let leftMs = elapsedMs * (this.requestMs > PATIENCE_MS ? HURRY_FACTOR : 1) - this.dwellMs;
    this.dwellMs = Math.max(0, -leftMs);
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

  /** Turns to an injection that the run has just replayed. @returns whether there is one. */
  private showInjection(): boolean {
    const { timeline, position, simulation, isOnBranch } = this.player;
    const injection = timeline.injections[position.injections - 1];
    if (!this.pacesInjections || injection === this.seen) return false;
    this.seen = injection;
    if (simulation.injections.at(-1)?.atUs !== simulation.nowUs) return false;
    this.changes.restart();
    if (isOnBranch) return true;
    const isRequest = injection.action.kind === 'operation';
    if (isRequest) this.recorded = this.follower.showNewest();
    if (!isRequest || this.recorded?.endUs !== null) this.dwellMs = DWELL_MS;
    return true;
  }

  /** Plays up to the next request, fault or change. */
  private playBackground(ms: number, isTimeUp: IsTimeUp): void {
    const { follower, player, changes } = this;
    const { simulation } = player;
    const { begun, lastDisturbanceUs, nowUs } = simulation;
    const isFree = follower.own === null;
    const hasRequest = () => isFree && simulation.begun > begun;
    const hasFault = () => simulation.lastDisturbanceUs !== lastDisturbanceUs;
    const isOver = () => hasRequest() || hasFault() || isTimeUp();
    const change = player.hasDueInjection ? null : changes.findNext(nowUs + Math.ceil(ms * this.idleUsPerMs), isTimeUp);
    if (change === 'busy') return;
    if (change === null) this.fastForward(ms, isOver);
    else this.playChange(change, ms, isOver);
    if (hasRequest() || hasFault()) changes.hide();
    if (hasRequest() ? follower.showNewest()?.endUs !== null : hasFault()) this.dwellMs = DWELL_MS;
  }

  /** Skips to the message of a change, plays it, and stays at its effect. */
  private playChange({ entry }: Change, ms: number, isOver: () => boolean): void {
    const { simulation } = this.player;
    const findFlight = () => simulation.findInFlight(({ sequence }) => sequence === entry.sequence).at(0);
    const hasHappened = () => simulation.events >= entry.event;
    const flight = entry.kind === 'failure' ? undefined : findFlight();
    if (flight !== undefined) {
      this.changes.show();
      this.playHop(flight, HOP_MS, ms, () => hasHappened() || isOver());
    } else if (!hasHappened()) {
      this.fastForward(ms, () => hasHappened() || findFlight() !== undefined || isOver());
    }
    if (hasHappened() && this.changes.finish()) this.dwellMs = DWELL_MS;
  }

  /** Plays up to the next event of a request. @returns the real time that is left. */
  private playRequest(request: OperationRecord, ms: number, isTimeUp: IsTimeUp): number {
    const { log } = this.player;
    const isOver = () => log.entries.at(-1)?.operation === request.id || !this.isPending(request) || isTimeUp();
    const flight = this.findNextArrival(request);
    this.changes.hide();
    // The request waits for a connection or for a timeout.
    if (flight === undefined) return this.fastForward(ms, isOver);
    return this.playHop(flight, HOP_MS * this.shareLeft(flight), ms, isOver);
  }

  /** Moves a message that takes `hopMs` in all. @returns the real time that is left. */
  private playHop(flight: InFlight, hopMs: number, ms: number, isOver: () => boolean): number {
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
    const own = new Set(this.follower.messagesSoFar(request, false).map(({ sequence }) => sequence));
    const flying = this.player.simulation.findInFlight(({ sequence }) => own.has(sequence));
    return flying.find(({ arrivesAtUs }) => arrivesAtUs < Infinity);
  }

  /** Messages that travel together share their time, even if they have no latency. */
  private shareLeft({ sentAtUs, arrivesAtUs, cause }: InFlight): number {
    if (arrivesAtUs === sentAtUs) return cause === this.hop?.flight.cause ? 0 : 1;
    return (arrivesAtUs - this.player.simulation.nowUs) / (arrivesAtUs - sentAtUs);
  }

  private get idleUsPerMs(): number {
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
  private playUntil(untilUs: number, isOver: () => boolean): boolean {
    const { player } = this;
    const step = () => (this.pacesInjections ? player.stepForward(untilUs) : player.forward(untilUs, 1) > 0);
    while (step()) if (this.showInjection() || isOver()) return true;
    return false;
  }

  private isPending({ id }: OperationRecord): boolean {
    return this.player.simulation.world.pending().some((each) => each.id === id);
  }
}
