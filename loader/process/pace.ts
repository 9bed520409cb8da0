/** How long work keeps track of real time, and lets the process respond. */
export interface Pace {
  /** The wall clock in milliseconds, for progress only. */
  readonly nowMs: () => number;
  /** Yields to the event loop, so that signals and output are handled during a long run. */
  readonly turn: () => Promise<void>;
}

export const PROCESS_PACE: Pace = {
  nowMs: () => performance.now(),
  turn: () => new Promise((resolve) => setImmediate(resolve)),
};
