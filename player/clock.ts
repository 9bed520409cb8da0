/** The real-time clock. A UI provides it; casts and tests provide a simulated one. */
export interface Clock {
  /** Milliseconds since an arbitrary fixed time. */
  now(): number;
  /** Calls back after a delay. Returns a function that cancels the call. */
  after(ms: number, call: () => void): () => void;
  /** The same, as soon as pending input and signals have been handled. */
  soon(call: () => void): () => void;
}

/** Whether the slice is over. */
export type IsTimeUp = () => boolean;
