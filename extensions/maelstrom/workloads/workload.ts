/** What a workload defines: the requests of its clients, and the rules for their results. */
import type { z } from 'zod';
import type { MetricSpec, OperationDraw } from '../../../sim/protocol.ts';
import type { Rule } from '../history.ts';
import type { JsonObject } from '../json.ts';
import type { JudgeState, Operation, Outcome, Types } from '../types.ts';

export interface Workload {
  readonly description: string;
  /** By the `type` of the request. */
  readonly operations: Readonly<Record<string, RequestType>>;
  /** By the name of the property. */
  readonly rules: Readonly<Record<string, Rule>>;
  readonly metrics?: Readonly<Record<string, MetricSpec<Types, JudgeState>>>;
  /** Whether each node gets a `topology` after `init`. */
  readonly hasTopology?: true;
  readonly finalReads?: FinalReads;
  /** The default of `keyCount`. */
  readonly keyCount?: number;
  /** The keys that this request uses up; see `keys.ts`. */
  usedKeys?(operation: Operation): readonly number[];
  /** The request that a client sends after this successful one, as part of the same operation. */
  followUp?(operation: Operation, response: JsonObject): Operation | null;
  /** Whether every request must succeed, whatever `--availability` says. */
  readonly needsTotalAvailability?: true;
  /** Whether this error is a regular result, such as that of a compare-and-set that did not match. */
  isResult?(operation: Operation, outcome: Outcome): boolean;
}

export interface RequestType {
  readonly description: string;
  /** Its part of all requests; 0 if only a script sends it on its own. */
  readonly share: number;
  /** The fields of the request, for scripts. */
  readonly fields: Readonly<Record<string, z.ZodType>>;
  /** The fields that the response must have. */
  readonly response: Readonly<Record<string, FieldType>>;
  /** Draws all fields; null if there is nothing to ask for now. */
  draw(draw: Draw): JsonObject | null;
}

export type Draw = OperationDraw<Types, JudgeState> & { readonly keyCount: number };

/** What each node is asked after the faults have ended and the system has had time to recover. */
export interface FinalReads {
  /** @param keys those of the node's successful requests. @returns null for no read. */
  first(keys: readonly string[]): Operation | null;
  /** The read after a successful one; null at the end. */
  next?(last: Operation, response: JsonObject, keys: readonly string[]): Operation | null;
  keyOf?(operation: Operation): string | undefined;
  /** How long they may take, if that is more than a client's timeout. */
  readonly durationUs?: number;
}

export interface FieldType {
  /** For messages: `an integer`. */
  readonly expected: string;
  accepts(value: unknown): boolean;
  /** Whether a value of the right type has a null where Maelstrom allows none. */
  hasRefusedNull?(value: unknown): boolean;
}

export const ANY: FieldType = { expected: 'a JSON value', accepts: () => true };
export const INTEGER: FieldType = { expected: 'an integer', accepts: Number.isInteger };
/** Go writes an empty slice as null. */
export const LIST: FieldType = { expected: 'a list', accepts: (value) => value === null || Array.isArray(value) };

export const FINAL_READ: FinalReads = { first: () => ({ kind: 'read' }) };

/** A `read` without fields. */
export function plainRead(response: RequestType['response'], share: number): RequestType {
  return { description: 'Reads the value at one node.', share, fields: {}, response, draw: () => ({}) };
}
