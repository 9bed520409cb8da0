/**
 * The types of each role: what it gets at its start (boot), its state, what survives a crash
 * (durable), its timers, and the tags of its requests.
 */
import type { Address, Context, OfKind, OperationId, ProtocolTypes, RequestId, World } from '../../sim/protocol.ts';
import type { Log, Position } from './database/log.ts';
import type { Operation, Outcome, Overview, ServiceRow, StatementResult, Transaction } from './database/statements.ts';
import type { Tables } from './database/tables.ts';
import type { Configuration, Message, UserRequest } from './messages.ts';
import type { NewsConfig } from './setup/config.ts';

interface Common extends ProtocolTypes {
  Config: NewsConfig;
  Message: Message;
  Operation: Operation;
  Outcome: Outcome;
  Note: Note;
}

type Role = ClientTypes | GatewayTypes | NodeTypes | AgentTypes | DatabaseTypes | ArbiterTypes;
export type Boot = Role['Boot'];
export type State = Role['State'];

/** The whole system, as the engine and the judge see it. */
export interface NewsTypes extends Common {
  Boot: Boot;
  Durable: Role['Durable'];
  State: State;
  Timer: Role['Timer'];
  Tag: Role['Tag'];
}

export type NewsWorld = World<NewsTypes>;

export type Note =
  /** An operation has ended at its client. The judge needs the outcome at this moment. */
  | { readonly kind: 'ended'; readonly id: OperationId; readonly outcome: Outcome }
  | { readonly kind: 'loggedIn'; readonly user: string }
  | { readonly kind: 'dropped'; readonly commission: string }
  | { readonly kind: 'readmitted'; readonly commission: string }
  | { readonly kind: 'assigned'; readonly area: string; readonly commission: string }
  | { readonly kind: 'tookOver'; readonly epoch: number }
  | { readonly kind: 'expelledStandby'; readonly epoch: number }
  | { readonly kind: 'admittedStandby'; readonly epoch: number }
  | { readonly kind: 'deposed'; readonly epoch: number };

// --- Client ---

export interface ClientTypes extends Common {
  Boot: ClientBoot;
  Durable: ClientDurable;
  State: ClientState;
  Timer: { readonly kind: 'retry'; readonly attempt: Attempt };
  Tag: ClientTag;
}
export type ClientContext = Context<ClientTypes>;

export interface ClientBoot {
  readonly role: 'client';
  readonly user: string;
  /** What the client does by itself when it starts, or null for nothing. */
  readonly opening: 'register' | 'login' | null;
  readonly agents: readonly Address[];
}

/** The incarnation distinguishes requests from before and after a crash. */
export interface ClientDurable {
  readonly incarnation: number;
}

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

/** An operation that a client tries. */
export interface Attempt {
  readonly id: OperationId;
  readonly operation: Operation;
  /** The request's number among the client's. */
  readonly number: number;
  readonly sinceUs: number;
  readonly retries: number;
  /** The commission that the agent offered. */
  readonly offer: Offer | null;
  /** The commission that did not answer. The agent offers another one. */
  readonly avoid: Offer | null;
  /** Whether an earlier try may have been executed. */
  readonly unsure: boolean;
  /** The session token when it began. */
  readonly token: number | null;
}

interface Offer {
  readonly commission: string;
  readonly node: Address;
}

export type ClientTag = { readonly kind: 'ask' | 'perform'; readonly attempt: Attempt };

// --- Gateway: the public address of a commission ---

export interface GatewayTypes extends Common {
  Boot: GatewayBoot;
  Durable: null;
  State: GatewayState;
  Timer: { readonly kind: 'register' };
  Tag: { readonly kind: 'register' } | Forward;
}
export type GatewayContext = Context<GatewayTypes>;

export interface GatewayBoot {
  readonly role: 'gateway';
  readonly commission: string;
  readonly agents: readonly Address[];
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

/** A forwarded request. */
export interface Forward {
  readonly kind: 'forward';
  readonly id: RequestId;
  readonly message: OfKind<Message, 'perform' | 'checkHealth'>;
  /** How many more replicas the gateway may try. */
  readonly left: number;
  readonly unsure: boolean;
}

// --- Node: a replica of a commission ---

export interface NodeTypes extends Common {
  Boot: NodeBoot;
  Durable: null;
  State: NodeState;
  Timer: { readonly kind: 'enrol' | 'work' };
  Tag: { readonly kind: 'enrol' | 'withdraw' } | CallTag;
}
export type NodeContext = Context<NodeTypes>;

export interface NodeBoot {
  readonly role: 'node';
  readonly commission: string;
  readonly gateway: Address;
  readonly databases: readonly Address[];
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

// --- Calls of the database, by nodes and agents ---

/** A transaction on its way to a database. */
export interface Call {
  readonly transaction: Transaction;
  /** How many more databases the caller may try. */
  readonly left: number;
  readonly unsure: boolean;
}

/** What a call is for. Nodes use only the first. */
export type Purpose =
  | { readonly kind: 'serve'; readonly serving: ActiveRequest }
  | { readonly kind: 'refresh' | 'setAlive' }
  | { readonly kind: 'assign'; readonly area: string }
  | { readonly kind: 'register'; readonly id: RequestId }
  | { readonly kind: 'locate'; readonly id: RequestId; readonly area: string; readonly avoid: string | null };

export type CallTag = Purpose & { readonly call: Call };

/** A user's request at the node or agent that handles it. */
export interface ActiveRequest {
  readonly id: RequestId;
  readonly request: UserRequest;
  /** Index of the present statement. */
  readonly step: number;
  /** The answer for the user, if a further statement must be executed first. */
  readonly kept: StatementResult | null;
}

// --- Agent ---

export interface AgentTypes extends Common {
  Boot: AgentBoot;
  Durable: null;
  State: AgentState;
  Timer: { readonly kind: 'health' };
  Tag: { readonly kind: 'check'; readonly commission: string } | ConfirmTag | CallTag;
}
/** A health check before the agent offers this commission to a client (setting `healthAtRequest`). */
interface ConfirmTag {
  readonly kind: 'confirm';
  readonly commission: ServiceRow;
  readonly locate: OfKind<Purpose, 'locate'>;
}
export type AgentContext = Context<AgentTypes>;

export interface AgentBoot {
  readonly role: 'agent';
  readonly databases: readonly Address[];
}

export interface AgentState extends AgentBoot {
  /** The last known primary database. */
  readonly primary: Address;
  /** The last overview from the database, with its own changes since. See `agent.ts`. */
  readonly view: Overview | null;
  /** Commissions with a health check on its way. */
  readonly checking: readonly string[];
}

// --- Database ---

export interface DatabaseTypes extends Common {
  Boot: DatabaseBoot;
  Durable: DatabaseDurable;
  State: DatabaseState;
  Timer: { readonly kind: 'execute' | 'heartbeat' | 'takeover' };
  Tag: { readonly kind: 'configuration' | 'change' | 'follow' } | ShipTag;
}
export type DatabaseContext = Context<DatabaseTypes>;

export interface DatabaseBoot {
  readonly role: 'database';
  /** Null without a standby. */
  readonly arbiter: Address | null;
  /** All databases. The first one is primary at the start. */
  readonly databases: readonly Address[];
  /** The tables at the start. */
  readonly seed: Tables;
}

export interface DatabaseDurable {
  readonly log: Log;
  /** The latest configuration that it knows. */
  readonly configuration: Configuration;
  /** The term of the last primary whose log it has copied; 0 for none. */
  readonly joined: number;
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
  /** Whether a request to the arbiter is on its way. */
  readonly changing: boolean;
  /** The epoch in which it became primary. It ignores replies to earlier messages. */
  readonly term: number;
}

/** What the follower confirms with its reply. */
export interface ShipTag {
  readonly kind: 'ship';
  /** The number of transactions in `executed` that it confirms. */
  readonly count: number;
  readonly tables: Tables;
  readonly upTo: number;
  readonly term: number;
  /** Whether all answers already waited for the follower when the message was sent. */
  readonly required: boolean;
}

// --- Arbiter ---

export interface ArbiterTypes extends Common {
  Boot: ArbiterBoot;
  Durable: Configuration;
  State: ArbiterState;
  Timer: never;
  Tag: null;
}

export interface ArbiterBoot {
  readonly role: 'arbiter';
  readonly databases: readonly Address[];
}

export interface ArbiterState {
  readonly role: 'arbiter';
  readonly configuration: Configuration;
}
