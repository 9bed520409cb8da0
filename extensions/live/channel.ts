/** What the coordinator of a live network and the process of a participant tell each other. */
import type { Input } from '../../sim/contract/input.ts';
import type { Address, ProtocolTypes } from '../../sim/contract/protocol-types.ts';
import type { JsonResponse } from './http.ts';
import type { SocketAddress } from './udp.ts';

/** The same for all processes of a network. */
export interface NetworkSetup {
  readonly network: string;
  /** Unlike `network`, it is in no multicast, which all users of the host can read. */
  readonly secret: string;
  /** For the log of steps and for saved data. */
  readonly folder: string;
  readonly speed: number;
  readonly group: SocketAddress | undefined;
}

/** Each is answered by `done`. */
export type Order =
  | {
      readonly kind: 'listen';
      readonly setup: NetworkSetup;
      readonly self: Address;
      readonly role: string;
      readonly port: number;
    }
  | { readonly kind: 'book'; readonly book: readonly (SocketAddress | undefined)[] }
  /** `zeroNs` is time 0 of the run. `lines` is the number of its logged lines; null at time 0. */
  | { readonly kind: 'start'; readonly boot: unknown; readonly zeroNs: bigint; readonly lines: number | null }
  /** Ends the state machine, but not the process. */
  | { readonly kind: 'stop' }
  | { readonly kind: 'count' };

export type ToParticipant =
  | Order
  | { readonly kind: 'input'; readonly input: Input<ProtocolTypes> }
  | { readonly kind: 'response'; readonly id: number; readonly response: JsonResponse };

export interface ClientRequest {
  readonly method: string;
  readonly url: string;
  readonly body: unknown;
}

/** What a process has dropped since it started. */
export interface Drops {
  readonly malformed: number;
  /** Its own datagrams that UDP refused. */
  readonly unsent: number;
}

export interface Done {
  readonly kind: 'done';
  readonly drops?: Drops;
  readonly port?: number;
  readonly error?: string;
}

export type FromParticipant =
  /** It has loaded the scenario. This answers no order, but counts as the first answer. */
  | Done
  | { readonly kind: 'request'; readonly id: number; readonly request: ClientRequest }
  /** It has logged the end of an operation, for which a client may wait. */
  | { readonly kind: 'completed' }
  | { readonly kind: 'warning'; readonly text: string };

/** The time of the run. All processes of a host share this monotonic clock. */
export function readClockUs(zeroNs: bigint, speed: number): number {
  return Math.floor((Number(process.hrtime.bigint() - zeroNs) / 1_000) * speed);
}
