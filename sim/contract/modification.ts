/**
 * What the tools know of a built-in system that a user has changed with `modify`. The changes are
 * one more trait, so `why`, `diff` and studies can compare a run with the original's.
 */
import type { Context } from './machine.ts';
import type { ProtocolTypes } from './protocol-types.ts';

/** The trait: true in every variant. With false, the system behaves as its base. */
export const MODIFIED = 'modified';

export interface Modification {
  /** The name of the built-in system. */
  readonly base: string;
  readonly changes: readonly Change[];
}

/** The name of the built-in system, also for a modification of that system. */
export function findBase(system: { readonly name: string; readonly modification?: Modification | undefined }): string {
  return system.modification?.base ?? system.name;
}

/** A user's function in a modification: a rule, a start, or the handler of an input. */
export interface Change {
  readonly name: string;
  /** Its keys in the argument of `modify`: `messages.peer.ping`. */
  readonly path: string;
  /** Gets the arguments of the original, and then the original. */
  readonly run: (...args: unknown[]) => unknown;
  /** The same for an explanation, which then asks for the calls of the user's functions. */
  readonly trace: (args: readonly unknown[]) => { readonly result: unknown; listCalls(): readonly UserCall[] };
  /** The user's stack at the call of `modify`. */
  readonly frames: readonly string[];
}

/** A call of a rule, or of a function that the user has marked with `traced`. Its values are texts. */
export interface UserCall {
  readonly name: string;
  readonly args: readonly string[];
  readonly result: string;
  /** A line of the function, if one was found. Null for the change itself. */
  readonly frames: readonly string[] | null;
}

/** What the trait adds to the configuration. */
export interface ModifiedConfig {
  /** Runs a change. `why` replaces this function to watch the user's code. */
  readonly callChange?: (change: Change, args: readonly unknown[]) => unknown;
}

export interface ModifiedContext extends Context<ProtocolTypes> {
  readonly config: ModifiedConfig;
  /** Tells the run the path of a change that it has called. Missing outside a simulation. */
  recordCall?(path: string): void;
}
