/** The operations of clients, the statements of the database, and the results of both. */
import type { Address, OfKind, OperationId } from '../../../sim/protocol.ts';

// --- The rows of the database's tables ---

export interface UserRow {
  /** The name of the user. */
  readonly name: string;
  /** Whether the user may add and delete areas. */
  readonly admin: boolean;
}

/** A user who is logged in. Sessions are in the database, so every agent and node knows them. */
export interface SessionRow {
  /** The name of the user. */
  readonly user: string;
  /** The number that each request of this session carries. */
  readonly token: number;
}

export interface AreaRow {
  /** The name of the area. */
  readonly name: string;
}

export interface NewsRow {
  /** Ids ascend in the order of commits, and are never used twice. */
  readonly id: number;
  /** The name of its area. */
  readonly area: string;
  /** The name of the user who has published it. */
  readonly author: string;
  /** The text that was published. */
  readonly text: string;
  /** When the database stored it, by its own clock, in microseconds. */
  readonly at: number;
}

export interface ServiceRow {
  /** The name of the service. */
  readonly name: string;
  /** The address of its gateway. */
  readonly address: Address;
  /** Whether it responded to its last health check. */
  readonly alive: boolean;
}

export interface SubscriptionRow {
  /** The name of the area. */
  readonly area: string;
  /** The name of the subscriber. */
  readonly user: string;
}

export interface AssignmentRow {
  /** The name of the area. */
  readonly area: string;
  /** The name of the service that serves it. */
  readonly commission: string;
}

/** The user has read the news of the area up to this id. */
export interface MarkRow {
  /** The name of the area. */
  readonly area: string;
  /** The name of the reader. */
  readonly user: string;
  /** The id of the last item that counts as read. */
  readonly upTo: number;
  /** The client's latest cursor. Without one, all marked news count as received. */
  readonly cursor?: Cursor;
}

/** A client's position in an area; see `read-cursor.ts`. */
export interface Cursor {
  /** It grows when the client gives up on a read, or restarts. */
  readonly epoch: number;
  /** The user has received the news up to this id. */
  readonly received: number;
}

/** The results of a client's requests, as long as the client may repeat them. */
export interface RequestsRow {
  /** The client that has sent the requests. */
  readonly client: Address;
  /** Its latest incarnation; requests of an earlier one are obsolete. */
  readonly incarnation: number;
  /** The client has finished all requests below this number; their results are forgotten. */
  readonly below: number;
  /** The requests that were executed, with their results. */
  readonly done: readonly { readonly number: number; readonly answer: StatementResult }[];
}

// --- Operations ---

/** An operation of a user. */
export type Operation =
  | { readonly kind: 'register' }
  | { readonly kind: 'login' }
  | { readonly kind: 'logout' }
  | { readonly kind: 'listAreas' }
  | { readonly kind: 'listSubscriptions' }
  | {
      readonly kind: 'addArea';
      /** The name of the new area. */
      readonly area: string;
    }
  | {
      readonly kind: 'deleteArea';
      /** The name of the area. */
      readonly area: string;
    }
  | {
      readonly kind: 'subscribe';
      /** The name of the area. */
      readonly area: string;
    }
  | {
      readonly kind: 'unsubscribe';
      /** The name of the area. */
      readonly area: string;
    }
  | {
      readonly kind: 'read';
      /** The name of the area. */
      readonly area: string;
      /** Whether only the news that the user has not read yet is wanted. */
      readonly unread: boolean;
      /** Whether the client first subscribes its user to the area. */
      readonly subscribe?: boolean;
    }
  | {
      readonly kind: 'publish';
      /** The name of the area. */
      readonly area: string;
      /** The text of the item. */
      readonly text: string;
    }
  | {
      readonly kind: 'deleteNews';
      /** The name of the area. */
      readonly area: string;
      /** The id of the item. It decides what is deleted. */
      readonly id: number;
      /** The text of the item, for people; null if the client does not know it. */
      readonly text: string | null;
    };

const AREA_OPERATIONS = ['subscribe', 'unsubscribe', 'read', 'publish', 'deleteNews'] as const;

/** An operation in one area. The area's service handles it; agents handle the others. */
type AreaOperation = OfKind<Operation, (typeof AREA_OPERATIONS)[number]>;

export function isAreaOperation(operation: Operation): operation is AreaOperation {
  return (AREA_OPERATIONS as readonly string[]).includes(operation.kind);
}

/** Why the cluster refused an operation. */
export type Refusal =
  | 'not logged in'
  | 'not an administrator'
  | 'not the author'
  | 'no such area'
  | 'no such news'
  | 'not subscribed'
  | 'already subscribed'
  | 'area exists'
  | 'no such user'
  | 'user exists';

/** What each outcome of an operation says. */
export interface Attempts {
  /** How often the client tried again. */
  readonly retries: number;
  /** The process that responded; null if none did. */
  readonly by: Address | null;
}

export type Outcome = Attempts & Ending;

export type Ending =
  /** The operation has succeeded. */
  | { readonly kind: 'done' | 'loggedIn' }
  /** All areas, or those that the user has subscribed to. */
  | {
      readonly kind: 'areas';
      /** The names of the areas. */
      readonly areas: readonly string[];
    }
  /** The read has succeeded. */
  | {
      readonly kind: 'news';
      /** The items of the area: all, or the unread ones. */
      readonly news: readonly NewsRow[];
    }
  /** The item is stored. */
  | {
      readonly kind: 'published';
      /** The id that the database has given to it. */
      readonly id: number;
    }
  /** The cluster has responded, and does not allow the operation. */
  | {
      readonly kind: 'refused';
      /** Why it does not. */
      readonly reason: Refusal;
    }
  /** The client gave up. */
  | {
      readonly kind: 'failed';
      /** Whom it has asked last. */
      readonly at: 'agent' | 'node';
      /** With `unknown`, the cluster may have executed the operation. */
      readonly executed: 'no' | 'unknown';
      /** Why the last attempt failed. It is missing if that got no response. */
      readonly cause?: Cause;
    };

/** Why the last attempt failed. There is no cause if it got no response. */
export type Cause = 'databaseDiskFull' | 'clientDiskFull' | 'overload' | 'noDatabase' | 'noService';

// --- Statements ---

/** The user, with the token from the login. */
export interface Session {
  /** The name of the user. */
  readonly user: string;
  /** Null if the user is not logged in. */
  readonly token: number | null;
}

/** A statement, which is executed as one serializable transaction. */
export type Statement =
  // Complete operations of users, with all checks in the same transaction.
  | { readonly kind: 'register' | 'login'; readonly user: string }
  | { readonly kind: 'logout' | 'listAreas' | 'listSubscriptions'; readonly session: Session }
  | { readonly kind: 'addArea' | 'deleteArea'; readonly session: Session; readonly area: string }
  | { readonly kind: 'subscribe' | 'unsubscribe'; readonly session: Session; readonly area: string }
  | {
      readonly kind: 'read';
      readonly session: Session;
      readonly area: string;
      readonly unread: boolean;
      readonly cursor?: Cursor;
    }
  | { readonly kind: 'publish'; readonly session: Session; readonly area: string; readonly text: string }
  | { readonly kind: 'deleteNews'; readonly session: Session; readonly area: string; readonly id: number }
  // Parts of operations, for the described variant (the reading in two steps, and the orphaned
  // news).
  | { readonly kind: 'checkAdministrator'; readonly session: Session; readonly area: string }
  | { readonly kind: 'checkArea' | 'checkSubscription'; readonly session: Session; readonly area: string }
  | { readonly kind: 'selectNews'; readonly session: Session; readonly area: string; readonly unread: boolean }
  | { readonly kind: 'markRead'; readonly user: string; readonly area: string; readonly upTo: number }
  | { readonly kind: 'insertNews'; readonly author: string; readonly area: string; readonly text: string }
  | { readonly kind: 'insertSubscription'; readonly user: string; readonly area: string }
  | {
      readonly kind: 'deleteNewsOf' | 'deleteSubscriptionsOf' | 'deleteAssignmentOf' | 'deleteAreaRow';
      readonly area: string;
    }
  // Statements of agents.
  | { readonly kind: 'overview' }
  | { readonly kind: 'locate'; readonly area: string }
  | { readonly kind: 'registerCommission'; readonly name: string; readonly address: Address }
  | { readonly kind: 'setAlive'; readonly name: string; readonly alive: boolean }
  | { readonly kind: 'assign'; readonly area: string; readonly commission: string }
  | {
      readonly kind: 'compareAndSet';
      readonly area: string;
      /** The service that the agent thinks the area is assigned to, null for none. */
      readonly expected: string | null;
      readonly commission: string;
    };

/** What the database returns for a statement. */
export type StatementResult =
  | { readonly kind: 'done' }
  | { readonly kind: 'loggedIn'; readonly token: number }
  | { readonly kind: 'areas'; readonly areas: readonly string[] }
  /** The client may deliver the news when its cursor has reached `after`, in that epoch. */
  | {
      readonly kind: 'news';
      readonly news: readonly NewsRow[];
      readonly markUpTo: number | null;
      readonly after?: Cursor;
    }
  | { readonly kind: 'published'; readonly id: number }
  | { readonly kind: 'refused'; readonly reason: Refusal }
  /** The request is outdated: its client no longer waits for the response. It is not executed. */
  | { readonly kind: 'obsolete' }
  /** The service that serves an area now, and all live services. */
  | {
      readonly kind: 'located';
      readonly commission: ServiceRow | null;
      readonly candidates: readonly ServiceRow[];
    }
  | { readonly kind: 'overview'; readonly overview: Overview };

/** What an agent needs to know: all services, areas and assignments. */
export interface Overview {
  /** All services, also dead ones. */
  readonly commissions: readonly ServiceRow[];
  /** The names of all areas. */
  readonly areas: readonly string[];
  /** Which service serves which area. */
  readonly assignments: readonly AssignmentRow[];
}

/** Identifies a request of a client, so that the database recognizes a repetition. */
export interface RequestKey {
  /** The client that has sent the request. */
  readonly client: Address;
  /** The client's incarnation when it sent the request. */
  readonly incarnation: number;
  /** The request's number within that incarnation. */
  readonly number: number;
  /** The client has finished all its requests below this number. */
  readonly below: number;
}

export interface Transaction {
  /** What the database executes. */
  readonly statement: Statement;
  /** Null without the trait `idempotencyKeys`, and if a repetition does no harm. */
  readonly key: RequestKey | null;
  /** The client's operation. Only the judge uses it. */
  readonly operation: OperationId | null;
}
