/**
 * Maelstrom's protocol. Each line of stdin and stdout is a JSON object with `src`, `dest` and
 * `body`. Nodes are n0, n1, …, and clients c0, c1, …. A request of the type `x` has a `msg_id`. Its
 * response has the type `x_ok` or `error`, and repeats that id as `in_reply_to`.
 */
import { clip, formatJson, isObject, type JsonObject, parseJson } from './json.ts';

export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: JsonObject;
}

export const ERROR = { notSupported: 10, malformed: 12, noSuchKey: 20, preconditionFailed: 22 } as const;

/** After these errors, a request has had no effect and never will. After all others, it may have. */
const DEFINITE_ERRORS: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

export function isDefiniteError(code: unknown): code is number {
  return DEFINITE_ERRORS.includes(code);
}

export function formatLine(envelope: Envelope): string {
  return formatJson(envelope);
}

/** Maelstrom numbers the messages that it delivers. The rest of the line stays as it was written. */
export function addId(line: string, id: number): string {
  return `{"id":${id},${line.trim().slice(1)}`;
}

/** The line without the other fields of its envelope, such as the `id` of a message that is passed on. */
export function stripEnvelope(line: string, { src, dest, body, ...others }: Envelope): string {
  return Object.keys(others).length === 0 ? line : formatLine({ src, dest, body });
}

/** The message in a line of stdout, or what is wrong with it, as a text that follows the node's name. */
export function parseLine(line: string): Envelope | string {
  const value = parseJson(line);
  if (!isObject(value)) return `${explainNoObject(line, value)}\n${clip(line)}`;
  for (const key of ['src', 'dest'] as const) {
    if (typeof value[key] !== 'string' || value[key] === '')
      return `wrote a message without a name in "${key}". A node learns its own name from the "node_id" of init\n${clip(line)}`;
  }
  if (!isObject(value.body))
    return `wrote a message without a "body". A message is an object with "src", "dest" and "body"\n${clip(line)}`;
  return value as unknown as Envelope;
}

function explainNoObject(line: string, value: unknown): string {
  if (typeof value === 'string' && isObject(parseJson(value)))
    return 'wrote a JSON string to stdout, not an object. Encode each message only once';
  if (!line.trimStart().startsWith('{'))
    return 'wrote a line to stdout that is not a message. Only messages go to stdout: write log lines to stderr';
  if (line.trim() === '{')
    return 'spread a message over several lines. Write each message on one line, without indentation';
  if (/\}\s*\{/.test(line)) return 'wrote a line that is not valid JSON. End each message with a line break';
  return 'wrote a line that is not valid JSON. Encode messages with a JSON library: keys and strings need double quotes';
}

/** The number in the name of a node (`n`) or a client (`c`); null for any other name. */
export function numberInName(letter: 'n' | 'c', name: string): number | null {
  return name[0] === letter && /^.(?:0|[1-9]\d{0,8})$/.test(name) ? Number(name.slice(1)) : null;
}

export function nodeNames(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `n${index}`);
}
