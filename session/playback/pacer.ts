/**
 * Plays a run hop by hop, for an audience. Each message of the followed request takes the same real
 * time, whatever its latency. A result or a fault stays for a moment, and the rest passes quickly.
 */
import type { InFlight, OperationRecord } from '../../sim/index.ts';
import type { Follower } from '../view/follower.ts';
import type { IsTimeUp } from './mover.ts';
import type { Player } from './player.ts';

const HOP_MS = 750;
/** A request that takes longer than this is retrying, and the rest of it plays faster. */
const PATIENCE_MS = 16 * HOP_MS;
const HURRY_FACTOR = 6;
/** How long the clock stands still after a result or a fault. */
const DWELL_MS = 1400;
/** A whole scenario without requests and faults would take this long, or less. */
const IDLE_RUN_MS = 20_000;
const MIN_IDLE_US_PER_MS = 4000;

export class Pacer {
  private readonly player: Player;
  private readonly follower: Follower;
  private dwellMs = 0;
  /** How long the pending request has been playing. */
  private requestMs = 0;
  /** The message that arrives next, and the real time until then. */
  private hop: { readonly flight: InFlight; leftMs: number } | null = null;

  constructor(player: Player, follower: Follower) {
    this.player = player;
    this.follower = follower;
  }

  /** Call this when the user has moved the run, or changed its pace. */
  reset(): void {
    this.dwellMs = 0;
    this.requestMs = 0;
    this.hop = null;
  }

  /** @returns whether the user's own request has just ended. */
  play(elapsedMs: number, isTimeUp: IsTimeUp): boolean {
    const { follower, player } = this;
    this.requestMs += elapsedMs;
    let leftMs = elapsedMs * (this.requestMs > PATIENCE_MS ? HURRY_FACTOR : 1) - this.dwellMs;
    this.dwellMs = Math.max(0, -leftMs);
    while (leftMs > 0 && !player.isAtEnd) {
      const request = follower.current(true, false);
      if (request === null || request.endUs !== null) {
        this.requestMs = 0;
        this.skipIdleTime(leftMs, isTimeUp);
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

  /** Plays up to the next request or fault. */
  private skipIdleTime(ms: number, isTimeUp: IsTimeUp): void {
    const { follower } = this;
    const { simulation } = this.player;
    const { begun, lastDisturbanceUs } = simulation;
    const isFree = follower.own === null;
    const hasRequest = () => isFree && simulation.begun > begun;
    const hasFault = () => simulation.lastDisturbanceUs !== lastDisturbanceUs;
    this.fastForward(ms, () => hasRequest() || hasFault() || isTimeUp());
    if (hasRequest() ? follower.showNewest()?.endUs !== null : hasFault()) this.dwellMs = DWELL_MS;
  }

  /** Plays up to the next event of a request. @returns the real time that is left. */
  private playRequest(request: OperationRecord, ms: number, isTimeUp: IsTimeUp): number {
    const { log, simulation } = this.player;
    const isOver = () => log.entries.at(-1)?.operation === request.id || !this.isPending(request) || isTimeUp();
    const flight = this.findNextArrival(request);
    // The request waits for a connection or for a timeout.
    if (flight === undefined) return this.fastForward(ms, isOver);
    if (this.hop?.flight.sequence !== flight.sequence) this.hop = { flight, leftMs: HOP_MS * this.shareLeft(flight) };
    const { hop } = this;
    const { nowUs } = simulation;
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

  /** @returns the real time that is left. */
  private fastForward(ms: number, isOver: () => boolean): number {
    const { simulation, log } = this.player;
    const usPerMs = Math.max(MIN_IDLE_US_PER_MS, log.plan.durationUs / IDLE_RUN_MS);
    const untilUs = simulation.nowUs + Math.ceil(ms * usPerMs);
    return this.playUntil(untilUs, isOver) ? (untilUs - simulation.nowUs) / usPerMs : 0;
  }

  /** @returns whether `isOver` has stopped the run after an event. */
  private playUntil(untilUs: number, isOver: () => boolean): boolean {
    while (this.player.forward(untilUs, 1) > 0) if (isOver()) return true;
    return false;
  }

  private isPending({ id }: OperationRecord): boolean {
    return this.player.simulation.world.pending().some((each) => each.id === id);
  }
}
