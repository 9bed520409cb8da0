/**
 * The log of a live network: what real processes did, in an order that respects causality. State
 * machines are pure, so their inputs give every state again (`engine/log-follower.ts`).
 * The log has nothing private to a process: the replaying code makes its own tags, timers and saved data.
 */
import type { Input } from '../contract/input.ts';
import type { Address, Kinded, ProtocolTypes, RequestId } from '../contract/protocol-types.ts';

export interface LiveLog {
  readonly entries: readonly LiveEntry[];
  /** How many entries before the first one were discarded, to save memory. */
  readonly discarded: number;
  /** The log is complete up to this time. New entries are later. */
  readonly untilUs: number;
  /** False while the network runs and the log grows. */
  readonly isOver: boolean;
}

/** `us` is its time in the run. It grows with each entry. */
export type LiveEntry = LiveFact & { readonly us: number };

export type LiveFact =
  | LoggedStep
  /** The next event of the scenario: an action, a restart, churn or workload. */
  | { readonly kind: 'scenario' }
  /** A client invoked an operation. The process gets it in a later step. */
  | { readonly kind: 'invoke'; readonly process: Address; readonly name: string; readonly operation: Kinded }
  /** A client asked for a fault or a join. `via` is the name of a bootstrap peer. */
  | { readonly kind: 'action'; readonly process: Address; readonly action: ClientAction; readonly via?: string }
  /** A process ended on a command (`down`, `gone`), or something else ended it (`killed`). */
  | { readonly kind: 'stop'; readonly process: Address; readonly how: 'down' | 'gone' | 'killed' };

export const CLIENT_ACTIONS = ['crash', 'restart', 'leave', 'join'] as const;
export type ClientAction = (typeof CLIENT_ACTIONS)[number];

/** What a process logs itself. */
export type LoggedStep = {
  readonly process: Address;
  /** Its `ctx.nowUs`. */
  readonly clockUs: number;
  /** `hashBehaviour` of the step's effects. */
  readonly behaviour?: number;
  /** `hashEffects` of them, which is stricter. A file has it only for a step without `behaviour`. */
  readonly effects?: number;
  /** For a step with neither: a number that the fingerprint covers, and that nothing compares. */
  readonly hash?: number;
} & (
  | {
      readonly kind: 'input';
      /** Without a tag, and with only the kind of a timer. */
      readonly input: Input<ProtocolTypes>;
      readonly timerId?: number;
      /** For a reply or a failure: its index among the pending requests of the process, oldest first. */
      readonly request?: number;
    }
  /** Any start but those of time 0. `seed` begins a new random stream. */
  | { readonly kind: 'start'; readonly seed: number }
);

export function toLoggedInput(input: Input<ProtocolTypes>): Input<ProtocolTypes> {
  if (input.kind === 'timer') return { ...input, timer: { kind: input.timer.kind } };
  return 'tag' in input ? { ...input, tag: undefined } : input;
}

/** What the scenario or a client wants from a real process. The log says when it has happened. */
export type LiveCommand =
  | { readonly kind: 'input'; readonly process: Address; readonly input: Input<ProtocolTypes> }
  | { readonly kind: 'start'; readonly process: Address }
  | { readonly kind: 'stop'; readonly process: Address; readonly how: 'down' | 'gone' };

/** A request id contains the requester's address, so a reply needs no table to find its receiver. */
export const MAX_LIVE_ADDRESSES = 1024;

export function makeRequestId(requester: Address, number: number): RequestId {
  return number * MAX_LIVE_ADDRESSES + requester;
}

export function requesterOf(id: RequestId): Address {
  return id % MAX_LIVE_ADDRESSES;
}
