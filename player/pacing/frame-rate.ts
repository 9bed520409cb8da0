/** Decides when the next frame is drawn. Drawing and simulating share one thread. */

/**
 * What the driver is doing. A `saturated` one plays, with more work than time. A `seeking` one seeks or
 * searches in a paused run.
 */
export type Load = 'idle' | 'playing' | 'saturated' | 'seeking';

const FRAME_MS = 66;
/** At full speed, drawing should take only this share of the time… */
const TARGET_SHARE = 0.01;
/** …but below ten frames a second the screen seems to stall… */
const FLUENT_FRAME_MS = 90;
/** …unless these would take more than this share. */
const MAX_SHARE = 0.25;
const MAX_FRAME_MS = 400;
/** The frames of a seek only show its progress, and each of them prolongs the wait. */
const PROGRESS_FRAME_MS = 330;

export class FrameRate {
  /** Something has changed since the last frame. */
  isWanted = false;
  /** The next frame responds to input, so it is drawn soon, whatever it costs. */
  isAwaited = false;
  private lastFrameMs = -Infinity;
  /** What the last few frames took. */
  private costsMs: readonly number[] = [];

  /** The time at which the next frame may be drawn. */
  nextMs(load: Load): number {
    return this.lastFrameMs + this.intervalMs(load);
  }

  /** Draws a frame if one is wanted and due, and measures how long that takes. */
  drawIfDue(load: Load, now: () => number, draw: () => void): void {
    if (!this.isWanted) return;
    const startMs = now();
    if (startMs < this.nextMs(load)) return;
    this.isWanted = false;
    this.isAwaited = false;
    draw();
    this.lastFrameMs = startMs;
    this.costsMs = [...this.costsMs.slice(-2), now() - startMs];
  }

  private intervalMs(load: Load): number {
    if (load === 'idle' || this.isAwaited) return FRAME_MS / 2;
    if (load === 'playing') return FRAME_MS;
    if (load === 'seeking') return PROGRESS_FRAME_MS;
    // The least counts, because garbage collection makes single frames slow.
    const costMs = Math.min(...this.costsMs);
    const fluentMs = Math.min(costMs / TARGET_SHARE, FLUENT_FRAME_MS);
    return Math.min(MAX_FRAME_MS, Math.max(FRAME_MS, fluentMs, costMs / MAX_SHARE));
  }
}
