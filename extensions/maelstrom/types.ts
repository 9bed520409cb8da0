/** The data that nodes, clients, services and checkers share. */

import type { Address, ProtocolTypes } from '../../sim/protocol.ts';
import type { Hosted } from '../hosted/machine.ts';
import type { Exit } from '../hosted/program.ts';
import type { Consequences, Excess } from './flood.ts';
import type { JsonObject } from './json.ts';
import type { Config } from './settings.ts';

/** The body of a client's request, with its `type` as `kind`. */
export type Operation = { readonly kind: string } & JsonObject;

export type Outcome =
  /** `body`: the response without its type and ids. */
  | { readonly kind: 'ok'; readonly client: string; readonly body: JsonObject }
  /** A definite error: the request has had no effect. */
  | { readonly kind: 'refused'; readonly code: number; readonly text: string }
  /** A timeout or an indefinite error: the request may have taken effect, or may do so later. */
  | { readonly kind: 'unknown'; readonly reason: string };

/** A request of a client, as checkers see it. */
export interface Request {
  /** −1 for a final read. */
  readonly id: number;
  /** The node that got it. */
  readonly issuer: Address;
  readonly operation: Operation;
  readonly startUs: number;
  readonly endUs: number | null;
  /** Null while it is pending, and if its node crashed. */
  readonly outcome: Outcome | null;
  /** Only for final reads: whether it is the last one of its node. */
  readonly isLast?: boolean;
}

export interface Message {
  /** The `type` of its body. */
  readonly kind: string;
  /** Exactly as it was written, since parsing would change numbers such as `1.0`. */
  readonly line: string;
  /** The request or timer from which it follows; see `flood.ts`. */
  readonly cause: number;
  /** It is for a client of the receiving node, and not for its program. */
  readonly isForClient?: true;
}

/** A line for the program. */
export interface Input {
  readonly line: string;
  /** Null for a client's request, which is a new cause. */
  readonly cause: number | null;
}

/** A client has at most one request at a time. */
export interface Client {
  /** The `msg_id` of its last request. */
  readonly lastId: number;
  readonly call: Call | null;
}

export interface Call {
  /** The id of the workload's operation, or the step of the test. */
  readonly purpose: number | 'init' | 'topology' | 'final';
  readonly operation: Operation;
  readonly startUs: number;
  /** Once the response is here, if a second request belongs to the operation: that request. */
  readonly followUp?: { readonly operation: Operation; readonly firstOutcome: Outcome };
}

/** A mistake that ends a node. `rule` is the name of the property that it violates. */
export interface Problem {
  readonly rule: 'no crash' | 'valid messages' | 'answers init' | 'no message flood';
  /** Follows the node's name. Further lines quote the program. */
  readonly message: string;
  /** For `no crash`: how the process ended. */
  readonly kind?: Exit['kind'];
  /** It is no mistake for certain, but a limit of the simulator; see `limits.ts`. */
  readonly isLimit?: true;
}

export interface NodeState {
  readonly hosted: Hosted;
  readonly problem: Problem | null;
  readonly phase: 'starting' | 'serving' | 'done';
  /** The last lines of stderr while it was starting. */
  readonly startLog: readonly string[];
  /** The first one sends `init`, `topology` and the final reads. The others run the workload. */
  readonly clients: readonly Client[];
  /** The keys that its clients have written, if the final reads need them. */
  readonly keys: readonly string[];
  /** Final reads so far, including failed ones. */
  readonly finalReads: { readonly sent: number; readonly failed: number };
  /** Its messages to nodes and services, and the responses of services, until its test ended. */
  readonly messages: number;
  /** How many lines its program has got. */
  readonly inputs: number;
  /** The lines that wait for the next burst; see `bursts.ts`. */
  readonly inbox: readonly Input[];
  /** How many requests and timers it has had. */
  readonly causes: number;
  readonly consequences: Consequences;
  readonly excess: Excess;
}

export interface JudgeState {
  /** For each of the keys in use, how often it and the keys before it were used; see `keys.ts`. */
  readonly uses: readonly number[];
  readonly finalReads: readonly Request[];
}

export interface Types extends ProtocolTypes {
  Config: Config;
  /** What a node keeps across a restart; null at its first start. */
  Boot: Pick<NodeState, 'clients' | 'keys' | 'messages' | 'inputs'> | null;
  /** Services have other states: check the role first. */
  State: NodeState;
  Message: Message;
  Timer:
    | { readonly kind: 'wake' | 'burst' | 'topology' }
    | { readonly kind: 'final'; readonly operation: Operation | null }
    | { readonly kind: 'timeout' | 'followUp'; readonly slot: number };
  Operation: Operation;
  Outcome: Outcome;
  Note: { readonly kind: 'final'; readonly request: Request };
}
