/**
 * Checks the fields of messages, as Maelstrom's schemas do. Each function returns the mistake, as a
 * text that follows the node's name, or null.
 */
import { clip, type JsonObject } from './json.ts';
import type { Envelope } from './protocol.ts';
import type { FieldType, Workload } from './workloads/workload.ts';

const ENVELOPE_FIELDS: readonly string[] = ['src', 'dest', 'body', 'id'];
const COMMON_FIELDS: readonly string[] = ['type', 'msg_id', 'in_reply_to'];

/** Maelstrom allows any further field in an error and in `init_ok`. */
export function checkResponse(kind: string, body: JsonObject, workload: Workload): string | null {
  if (body.type === 'error') return Number.isInteger(body.code) ? null : 'sent an error without an integer "code"';
  if (body.type !== `${kind}_ok`) return `answered ${kind} with the wrong "type". It must be "${kind}_ok" or "error"`;
  const fields = workload.operations[kind]?.response ?? {};
  for (const [name, { expected, accepts }] of Object.entries(fields)) {
    if (!Object.hasOwn(body, name)) return `answered ${kind} without "${name}", which must be ${expected}`;
    if (!accepts(body[name])) return `answered ${kind} with an invalid "${name}". It must be ${expected}`;
  }
  return kind === 'init' ? null : checkFurtherFields(kind, body, fields);
}

function checkFurtherFields(
  kind: string,
  body: JsonObject,
  fields: Readonly<Record<string, FieldType>>,
): string | null {
  for (const [name, value] of Object.entries(body)) {
    if (name === 'msg_id' && !Number.isInteger(value))
      return `answered ${kind} with a "msg_id" that is not an integer. Give it one, or leave it out`;
    if (COMMON_FIELDS.includes(name)) continue;
    if (!Object.hasOwn(fields, name))
      return `answered ${kind} with the extra field "${clip(name)}", which Maelstrom refuses. Leave it out`;
    if (fields[name].hasRefusedNull?.(value))
      return `answered ${kind} with a null in "${name}", which Maelstrom refuses. Send a map without nulls`;
  }
  return null;
}

export function checkEnvelope(envelope: Envelope): string | null {
  const extra = Object.keys(envelope).find((name) => !ENVELOPE_FIELDS.includes(name));
  if (extra === undefined) return null;
  return `sent the extra field "${clip(extra)}" beside its "body", which Maelstrom refuses. Move it into the body`;
}
