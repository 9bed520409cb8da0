/**
 * A state of the model: the processes, the messages in flight, and the events that are still
 * allowed. States are immutable; a new state shares the unchanged parts of the old one.
 *
 * The model has no time, so it cannot show effects of waiting, and timers fire in any order. It
 * also has no latency, bandwidth or partitions.
 */

import { memoize } from '../base/collections.ts';
import type { Address, Kinded, RequestId } from '../contract/protocol-types.ts';
import type { OperationRecord, ProcessStatus } from '../contract/world.ts';

export interface ModelState {
  readonly processes: readonly ModelProcess[];
  /** Messages in flight, in no particular order. */
  readonly messages: readonly ModelMessage[];
  /** Requests without an answer yet. */
  readonly requests: readonly ModelRequest[];
  /** Members of multicast groups, in order of address. */
  readonly groups: Readonly<Record<string, readonly Address[]>>;
  readonly operations: readonly ModelOperation[];
  readonly judged: unknown;
  /** The events that the bounds still allow. */
  readonly left: RemainingBudget;
}

export interface ModelProcess {
  readonly address: Address;
  readonly name: string;
  readonly role: string;
  readonly host: string;
  readonly boot: unknown;
  readonly status: ProcessStatus;
  readonly incarnation: number;
  readonly state: unknown;
  readonly durable: unknown;
  readonly timers: readonly ModelTimer[];
  /** How often each kind of timer has fired. */
  readonly fired: Readonly<Record<string, number>>;
  /** Number of its requests so far, for their ids, which must not depend on other processes. */
  readonly requestCount: number;
  /** While it is down: whether its crash or a supervisor restarts it. */
  readonly restarts?: true;
}

export interface ModelTimer {
  readonly timer: Kinded;
  readonly id: number;
}

export type ModelMessage =
  | {
      readonly kind: 'datagram';
      readonly from: Address;
      readonly to: Address;
      readonly group: string | null;
      readonly message: Kinded;
    }
  | {
      readonly kind: 'request' | 'reply';
      readonly from: Address;
      readonly to: Address;
      readonly id: RequestId;
      readonly message: Kinded;
    };

export interface ModelRequest {
  readonly id: RequestId;
  readonly from: Address;
  readonly to: Address;
  readonly tag: unknown;
  /** The incarnation of the receiver that works on it; 0 if none does. */
  readonly heldBy: number;
  /** Why it fails, unless it still reaches a later incarnation of the receiver; null if all is well. */
  readonly failure: 'refused' | 'timeout' | 'reset' | 'unreachable' | null;
  /** The receiver ended, perhaps after it accepted the connection and before its reply had left. */
  readonly mayReset?: true;
}

export interface ModelOperation {
  readonly record: OperationRecord;
  readonly atStart: unknown;
}

/** How often each event may still happen. */
export interface RemainingBudget {
  /** Messages that may be lost. */
  readonly losses: number;
  /** Datagrams that may arrive twice. */
  readonly duplicates: number;
  /** Timeouts of requests that could still be answered. */
  readonly timeouts: number;
  /** Indices of the scenario's actions that have not happened yet. */
  readonly actions: readonly number[];
}

/** Whether the request has not reached its receiver yet, and still can. */
export function isOnItsWay({ id }: ModelRequest, { messages }: ModelState): boolean {
  return messages.some((message) => message.kind === 'request' && message.id === id);
}

/** Two 32-bit lanes. */
type Lanes = readonly [number, number];

export function stateHash(at: ModelState): number {
  const lanes: [number, number] = [0x243f6a88, 0x85a308d3];
  for (const process of at.processes) mix(lanes, hashObject(process));
  // A sum does not depend on the order.
  mix(lanes, hashUnordered(at.messages));
  mix(lanes, hashUnordered(at.requests));
  mix(lanes, hashObject(at.groups));
  for (const operation of at.operations) mix(lanes, hashObject(operation));
  // The judge's state may be a mere number.
  mix(lanes, hashObject(typeof at.judged === 'object' && at.judged !== null ? at.judged : [at.judged]));
  mix(lanes, hashObject(at.left));
  return (lanes[0] >>> 0) * 0x20_0000 + (lanes[1] >>> 11);
}

function mix(lanes: [number, number], [high, low]: Lanes): void {
  lanes[0] = Math.imul(lanes[0] ^ high, 0x9e3779b1);
  lanes[0] ^= lanes[0] >>> 15;
  lanes[1] = Math.imul(lanes[1] ^ low, 0x85ebca6b) + lanes[0];
  lanes[1] ^= lanes[1] >>> 13;
}

function hashUnordered(values: readonly object[]): Lanes {
  let high = values.length;
  let low = 0;
  for (const value of values) {
    const [a, b] = hashObject(value);
    high = (high + a) | 0;
    low = (low + b) | 0;
  }
  return [high, low];
}

/** Objects are shared between states, so the hash of each one is stored. */
const hashObject = memoize((value: object): Lanes => {
  const text = JSON.stringify(value);
  let high = 0x811c9dc5 | 0;
  let low = 0x2f0b4ac7 | 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    high = Math.imul(high ^ code, 0x01000193);
    low = Math.imul(low ^ code, 0x5bd1e995);
    low ^= low >>> 15;
  }
  return [high, low];
});
