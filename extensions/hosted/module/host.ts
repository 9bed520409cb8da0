/** What a hosted module gets from the simulator: messages to other nodes, a disk and clients. */
import type { FailureReason } from '../../../sim/contract/input.ts';

/**
 * The types of one module: `interface StoreTypes extends HostTypes { Message: …; View: … }`. All
 * values are JSON, and may contain a `Uint8Array`. They are copied when they leave the module.
 */
export interface HostTypes {
  /** The scenario's `config:`, the variant's traits, and `nodes`. */
  Config: unknown;
  /** What the scenario says about this participant; by default nothing. */
  Boot: unknown;
  Message: unknown;
  Request: unknown;
  Response: unknown;
  /** What the system's `operations` make. */
  Operation: unknown;
  Outcome: unknown;
  Stored: unknown;
  View: unknown;
}

/**
 * A module's default export is a function that gets this object, at each start of its node.
 * Handlers may be async. An error that nobody catches crashes the node.
 */
export interface Host<T extends HostTypes = HostTypes> {
  /** The name of this node, such as `peer-0`. */
  readonly name: string;
  /** The names of all nodes that were created before this start, by address. */
  readonly nodes: readonly string[];
  /** The same without this node. */
  readonly peers: readonly string[];
  readonly config: T['Config'];
  readonly boot: T['Boot'];
  /** Sends a datagram. It may be lost, duplicated, delayed or reordered. */
  send(to: string, message: T['Message']): void;
  onMessage(handler: (message: T['Message'], from: string) => unknown): void;
  /** Sends a request, and waits for its response. It rejects with a `RequestError`. */
  request(to: string, request: T['Request'], options?: RequestOptions): Promise<T['Response']>;
  /** The handler's result is the response. */
  onRequest(handler: (request: T['Request'], from: string) => T['Response'] | Promise<T['Response']>): void;
  /** Handles the operations of clients. The handler's result is the outcome. */
  onOperation(handler: (operation: T['Operation']) => T['Outcome'] | Promise<T['Outcome']>): void;
  /** For a graceful shutdown. The node exits when the handler has finished. */
  onLeave(handler: () => unknown): void;
  readonly storage: HostStorage<T['Stored']>;
  /**
   * Sets what properties and pictures see as `state.view`; until then it is null. The function is
   * called after each step, so it should be fast, and must change nothing.
   */
  view(read: () => T['View']): void;
}

export interface RequestOptions {
  /** Default: 1000. */
  readonly timeoutMs?: number;
}

/** Why a request failed. After `timeout` and `reset` it may have been executed. */
export interface RequestError extends Error {
  readonly name: 'RequestError';
  readonly reason: FailureReason;
}

/**
 * Data that survives a crash. Calls take effect in order, about a millisecond later; a crash before
 * that loses a write. `set` and `delete` reject with the code `ENOSPC` if the disk is full.
 */
export interface HostStorage<Value = unknown> {
  get(key: string): Promise<Value | undefined>;
  set(key: string, value: Value): Promise<void>;
  delete(key: string): Promise<void>;
  /** In ascending order. */
  keys(): Promise<string[]>;
}
