/**
 * Checks the fields of responses. What a client cannot use is a mistake, which ends the node. What
 * only Maelstrom's stricter schemas refuse is a warning, so that the test can still find real bugs.
 */
import { clip, type JsonObject } from './json.ts';
import type { Envelope } from './protocol.ts';
import type { NodeState } from './types.ts';
import type { Workload } from './workloads/workload.ts';

const ENVELOPE_FIELDS: readonly string[] = ['src', 'dest', 'body', 'id'];
const COMMON_FIELDS: readonly string[] = ['type', 'msg_id', 'in_reply_to'];

/** A program could invent a field for each message. */
const MAX_WARNINGS = 8;

/** @returns the mistake, as a text that follows the node's name; null if there is none. */
export function checkResponse(kind: string, body: JsonObject, workload: Workload): string | null {
  if (body.type === 'error') return Number.isInteger(body.code) ? null : 'sent an error without an integer "code"';
  if (body.type !== `${kind}_ok`) return `answered ${kind} with the wrong "type". It must be "${kind}_ok" or "error"`;
  for (const [name, { expected, accepts }] of Object.entries(workload.operations[kind]?.response ?? {})) {
    if (!Object.hasOwn(body, name)) return `answered ${kind} without "${name}", which must be ${expected}`;
    if (!accepts(body[name])) return `answered ${kind} with an invalid "${name}". It must be ${expected}`;
  }
  return null;
}

/** What Maelstrom would refuse in a response without a mistake. It checks neither errors nor `init_ok`. */
export function listResponseWarnings(kind: string, body: JsonObject, workload: Workload): string[] {
  if (body.type === 'error' || kind === 'init') return [];
  const fields = workload.operations[kind]?.response ?? {};
  return Object.entries(body).flatMap(([name, value]) => {
    if (name === 'msg_id' && !Number.isInteger(value)) return `${kind}_ok with a "msg_id" that is not an integer`;
    if (COMMON_FIELDS.includes(name)) return [];
    if (!Object.hasOwn(fields, name)) return `${kind}_ok with the extra field "${clip(name)}"`;
    return fields[name].hasRefusedNull?.(value) ? `${kind}_ok with a null in "${name}"` : [];
  });
}

export function listEnvelopeWarnings(envelope: Envelope): string[] {
  return Object.keys(envelope)
    .filter((name) => !ENVELOPE_FIELDS.includes(name))
    .map((name) => `a message with the extra field "${clip(name)}" beside its "body"`);
}

export function addWarnings(state: NodeState, found: readonly string[]): NodeState {
  if (found.every((warning) => state.warnings.includes(warning))) return state;
  return { ...state, warnings: [...new Set([...state.warnings, ...found])].slice(0, MAX_WARNINGS) };
}

/** One sentence for each thing that any node wrote. */
export function formatWarnings(states: readonly NodeState[]): string[] {
  const all = new Set(states.flatMap(({ warnings }) => warnings));
  return [...all].map((what) => `The program wrote ${what}. Maelstrom would refuse it.`);
}
