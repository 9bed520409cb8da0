import { sha256Hex } from '../base/hash.ts';

const KEY = 'sha256: ';

/** The text with its digest. @param body ends with a line feed. */
export function withDigest(body: string): string {
  return `${body}${KEY}${sha256Hex(body)}\n`;
}

export type DigestStatus = 'whole' | 'changed' | 'missing';

/** Checks the last line against the text before it. */
export function digestStatus(text: string): DigestStatus {
  const [last] = /(?<=\n)sha256: [0-9a-f]{64}\n$/.exec(text) ?? [];
  if (last === undefined) return 'missing';
  return withDigest(text.slice(0, -last.length)) === text ? 'whole' : 'changed';
}

/** The text without its digest, if it has one. */
export function withoutDigest(text: string): string {
  return text.replace(/(^|\n)sha256: [^\n]*\n?$/, '$1');
}
