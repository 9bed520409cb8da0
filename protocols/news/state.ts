/** The states of the six roles. */
import type { Address, RequestId } from '../../sim/protocol.ts';
import type { Position } from './database/log.ts';
import type { Overview, StatementResult, Transaction } from './database/statements.ts';
import type { Tables } from './database/tables.ts';
import type { Configuration, UserRequest } from './messages.ts';
import type { AgentBoot, ClientBoot, DatabaseBoot, DatabaseDurable, GatewayBoot, NodeBoot } from './types.ts';

export type State = ClientState | GatewayState | NodeState | AgentState | DatabaseState | ArbiterState;

export interface ClientState extends Omit<ClientBoot, 'opening'> {
  /** Null while not logged in. */
  readonly token: number | null;
  /** Index of the agent that it asks. */
  readonly agent: number;
  readonly incarnation: number;
  readonly nextNumber: number;
  /** Numbers of the open requests, ascending. */
  readonly open: readonly number[];
  /** How many operations have ended here. */
  readonly ended: number;
}

export interface GatewayState extends GatewayBoot {
  /** Index of the agent that it asks. */
  readonly agent: number;
  /** Whether an agent has confirmed the registration. */
  readonly registered: boolean;
  /** The replicas in rotation. One that fails is removed until it enrols again. */
  readonly replicas: readonly Address[];
  /** Index of the replica that is next. */
  readonly turn: number;
  /** Number of requests that a replica has not answered yet. */
  readonly forwarding: number;
}

export interface NodeState extends NodeBoot {
  /** The last known primary database. */
  readonly primary: Address;
  /** Waiting requests; the node processes the first one. */
  readonly queue: readonly { readonly id: RequestId; readonly request: UserRequest }[];
  /** Number of requests that wait for the database. */
  readonly atDatabase: number;
  /** Number of requests accepted since the start. */
  readonly requests: number;
  readonly leaving: boolean;
}

export interface AgentState extends AgentBoot {
  /** The last known primary database. */
  readonly primary: Address;
  /** The last overview from the database, with its own changes since. See `agent.ts`. */
  readonly view: Overview | null;
  /** Services with a health check in flight. */
  readonly checking: readonly string[];
}

export interface DatabaseState extends Omit<DatabaseBoot, 'seed'> {
  /** As it was saved last. */
  readonly durable: DatabaseDurable;
  /** `asking` until the arbiter has sent the configuration. */
  readonly duty: 'primary' | 'standby' | 'asking';
  /** The tables after all entries of its log. */
  readonly tables: Tables;
  /** The committed tables, up to the log entry `committedUpTo`. */
  readonly committed: Tables;
  /** Number of the last log entry in `committed`; −1 while a primary does not know it. */
  readonly committedUpTo: number;
  /** Waiting transactions; the first one is executed next. */
  readonly queue: readonly { readonly id: RequestId; readonly transaction: Transaction }[];
  /** Executed transactions whose answers wait until the standby has logged them too. */
  readonly executed: readonly { readonly id: RequestId; readonly answer: StatementResult }[];
  /** Number of transactions answered since the start. */
  readonly answered: number;
  readonly replication: Replication;
}

/** What a primary knows of its standby. */
export interface Replication {
  /** The database that gets its log, or null. */
  readonly follower: Address | null;
  /**
   * Whether answers wait for the follower: from before it is in sync until after it is expelled.
   */
  readonly required: boolean;
  /** Whether log entries are on their way to the follower. */
  readonly shipping: boolean;
  /** The known end of the follower's log; null if it needs a snapshot. */
  readonly followerAt: Position | null;
  /** Failed messages to the follower, in a row. */
  readonly misses: number;
  /** Whether a request to the arbiter is in flight. */
  readonly changing: boolean;
  /** The epoch in which it became primary. It ignores replies to earlier messages. */
  readonly term: number;
}

export interface ArbiterState {
  readonly role: 'arbiter';
  readonly configuration: Configuration;
}
