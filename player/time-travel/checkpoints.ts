/**
 * The checkpoints of one timeline. There are few enough to cost only a few percent of a run at full
 * speed, and enough for quick steps back. Some are spread over the whole timeline; when there are
 * too many, or they are too large, every second one of these is dropped. The most recent ones are kept as well, wherever
 * they are.
 */
import type { Checkpoint } from '../../sim/index.ts';
import { comparePositions, type Position } from '../timeline/timeline.ts';
import { estimateOwnBytes } from './own-bytes.ts';

/** The memory for those that are spread over the timeline. A run's state can grow long after its start. */
const MAX_BYTES = 32e6;
/** This many may be kept whatever their size: with fewer, a seek in a large run would take too long. */
const MIN_CAPACITY = 24;
/** Measuring a checkpoint costs more than taking it, so only one in this many is measured. */
const MEASURE_EVERY = 8;
/** How many of the most recent ones are kept. */
const MAX_RECENT = 24;
/** Working time between two checkpoints, at least. */
const FIRST_INTERVAL_MS = 25;
/** Checkpoints may cost 1/30 of the working time, unless they would be too far apart. */
const WORK_PER_COST = 30;
const MAX_COST_INTERVAL_MS = 200;
/** Even then, they cost at most a tenth. */
const MIN_WORK_PER_COST = 10;

export class Checkpoints {
  /** Spread over the whole timeline. */
  private spread: Checkpoint[] = [];
  /** The most recently taken ones, wherever they are on the timeline. */
  private recent: Checkpoint[] = [];
  /** Working time between two checkpoints that are spread over the timeline. */
  private intervalMs = FIRST_INTERVAL_MS;
  private readonly capacity: number;
  /** Working time since the last checkpoint, and since the last in `kept`. */
  private sinceMadeMs = 0;
  private sinceKeptMs = 0;
  /** How long the last checkpoint took. */
  private costMs = 0;

  /** @param weight processes and pending events. If there are many, fewer checkpoints are kept. */
  constructor(weight: number) {
    this.capacity = Math.min(200, Math.max(MIN_CAPACITY, Math.floor(200_000 / weight)));
  }

  /** Adds working time. @returns whether another checkpoint is due. */
  isDue(workedMs: number): boolean {
    this.sinceMadeMs += workedMs;
    this.sinceKeptMs += workedMs;
    const longest = Math.min(Math.max(MAX_COST_INTERVAL_MS, this.intervalMs), WORK_PER_COST * this.costMs);
    return this.sinceMadeMs >= Math.max(FIRST_INTERVAL_MS, longest, MIN_WORK_PER_COST * this.costMs);
  }

  /** @param costMs how long it took to make the checkpoint. */
  keep(checkpoint: Checkpoint, costMs = 0): void {
    this.sinceMadeMs = 0;
    // If one took unusually long, something else used the processor.
    this.costMs = this.costMs === 0 ? costMs : Math.min(costMs, 1.5 * this.costMs);
    this.keepRecent(checkpoint);
    const last = this.spread.at(-1);
    // This part of the timeline was executed before, and has its checkpoints.
    if (last !== undefined && comparePositions(positionOf(checkpoint), positionOf(last)) <= 0) return;
    if (last !== undefined && this.sinceKeptMs < this.intervalMs) return;
    this.sinceKeptMs = 0;
    this.spread.push(checkpoint);
    if (this.spread.length <= this.capacity && !this.areTooLarge()) return;
    this.intervalMs *= 2;
    this.spread = this.spread.filter((_, index) => index % 2 === 0);
  }

  /** They are evenly spaced, so what one holds beyond its successor is typical of all. */
  private areTooLarge(): boolean {
    const { length } = this.spread;
    if (length <= MIN_CAPACITY || length % MEASURE_EVERY !== 1) return false;
    return length * estimateOwnBytes(this.spread.at(-2), this.spread.at(-1)) > MAX_BYTES;
  }

  /** Keeps a checkpoint only among the recent ones, for the next steps back. */
  keepRecent(checkpoint: Checkpoint): void {
    this.recent.push(checkpoint);
    if (this.recent.length > MAX_RECENT) this.recent.shift();
  }

  /** The latest checkpoint that `accepts` takes, at or before a position. */
  before(position: Position, accepts: (checkpoint: Checkpoint) => boolean = () => true): Checkpoint | null {
    const fits = (checkpoint: Checkpoint) =>
      comparePositions(positionOf(checkpoint), position) <= 0 && accepts(checkpoint);
    let best = this.spread.findLast(fits) ?? null;
    for (const each of this.recent) {
      if (fits(each) && (best === null || comparePositions(positionOf(each), positionOf(best)) > 0)) best = each;
    }
    return best;
  }
}

export function positionOf(at: Checkpoint): Position {
  return { event: at.events, injections: at.injections.manual.length };
}
