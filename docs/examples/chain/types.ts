import type { Address, OperationId, TypesOf } from 'peerscope/protocol';
import type { schemas } from './schemas.ts';

/** `born` is the time of its start, so a restarted server is another one. It has joined in the epoch `since`. */
export type Member = Readonly<{ address: Address; born: number; since: number }>;
/** The chain from head to tail. Each change begins a new epoch. */
export type View = Readonly<{ epoch: number; chain: readonly Member[] }>;
export type Update = Readonly<{ seq: number; client: Address; op: OperationId; key: number; value: number }>;
/** `seq` is the last update that was applied, and `done` has the last write of each client. */
export type Data = Readonly<{ seq: number; store: Record<number, number>; done: Record<Address, OperationId> }>;

export interface ChainTypes<State> extends TypesOf<typeof schemas> {
  State: State;
  Message: Readonly<
    | { kind: 'beat'; born: number; readySince: number | null; atUs: number }
    | { kind: 'ask' }
    | { kind: 'view'; view: View; beatUs: number | null }
    | (this['Operation'] & { op: OperationId })
    | { kind: 'result'; op: OperationId; value: number }
    | { kind: 'updates'; epoch: number; updates: readonly Update[] }
    | { kind: 'ack'; epoch: number; seq: number }
    | { kind: 'fetch'; epoch: number }
    | { kind: 'snapshot'; epoch: number; data: Data }
  >;
  Timer: Readonly<{ kind: 'tick' | 'retry' }>;
  Outcome: Readonly<{ kind: 'done' } | { kind: 'timeout' } | { kind: 'value'; value: number }>;
}
