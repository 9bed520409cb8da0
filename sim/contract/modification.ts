/**
 * What the tools know of a built-in system that a user has changed with `modify`. The changes are
 * one more trait, so `why`, `diff` and studies can compare a run with the original's.
 */

/** The trait: true in every variant. With false, the system behaves as its base. */
export const MODIFIED = 'modified';

export interface Modification {
  /** The name of the built-in system. */
  readonly base: string;
  readonly changes: readonly Change[];
}

/** A user's function that replaces a rule, or the handler of a message. */
export interface Change {
  readonly name: string;
  /** Gets the arguments of the original, and then the original. */
  readonly run: (...args: unknown[]) => unknown;
  /** The user's stack at the call of `modify`. */
  readonly frames: readonly string[];
}

/** What the trait adds to the configuration. */
export interface ModifiedConfig {
  /** Runs a change. `why` replaces this function to watch the user's code. */
  readonly callChange?: (change: Change, args: readonly unknown[]) => unknown;
}
