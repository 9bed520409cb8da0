import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';

/** The SHA-256 of a scenario's text, as `sha256sum` prints it for the file. */
export function sha256Hex(text: string): string {
  return sha256(utf8ToBytes(text)).toHex();
}

/** A fast hash of a text, the same in every run: 32-bit FNV-1a over UTF-16 code units, as a signed integer. */
export function hashText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}
