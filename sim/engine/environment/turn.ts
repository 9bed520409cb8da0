import type { Address } from '../../contract/protocol-types.ts';

/** One request of one closed-loop client. */
export interface Turn {
  /** The index of the workload. */
  readonly index: number;
  /** With `per: node`, the client's process and its incarnation; else −1 and 0. */
  readonly address: Address;
  readonly incarnation: number;
  readonly client: number;
  /** Counts the turns of the client. */
  readonly number: number;
}
