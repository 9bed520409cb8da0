import type { Clock } from '../../../player/clock.ts';

/** A clock on the wall that stands until it is moved; everything that was asked for happens on the way, in order. */
export class TestClock implements Clock {
  private ms = 0;
  private turn = 0;
  private waiting: { readonly atMs: number; readonly turn: number; readonly call: () => void }[] = [];
  /** So much passes at each look at the clock: work takes time. */
  costMs = 0;

  now(): number {
    this.ms += this.costMs;
    return this.ms;
  }

  after(ms: number, call: () => void): () => void {
    const entry = { atMs: this.ms + Math.max(0, ms), turn: this.turn++, call };
    this.waiting.push(entry);
    return () => {
      this.waiting = this.waiting.filter((each) => each !== entry);
    };
  }

  soon(call: () => void): () => void {
    return this.after(0, call);
  }

  get isIdle(): boolean {
    return this.waiting.length === 0;
  }

  /** Passes until something has happened. @throws Error after an hour without it. */
  passUntil(hasHappened: () => boolean): void {
    const end = this.ms + 3_600_000;
    while (!hasHappened()) {
      if (this.ms > end) throw new Error('the clock passed an hour, and it did not happen');
      this.pass(10);
    }
  }

  pass(ms: number): void {
    const end = this.ms + ms;
    for (;;) {
      const next = this.waiting.filter(({ atMs }) => atMs <= end).sort((a, b) => a.atMs - b.atMs || a.turn - b.turn)[0];
      if (next === undefined) break;
      this.waiting = this.waiting.filter((each) => each !== next);
      // A turn of the event loop takes a little time, or a busy driver would never let it pass.
      this.ms = Math.max(this.ms, next.atMs) + 0.05;
      next.call();
    }
    this.ms = Math.max(this.ms, end);
  }
}
