import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { z } from 'zod';
import { SetupError } from '../../sim/protocol.ts';
import type { Item } from '../common/holder-index.ts';

/** A file on a node's disk. The same content under another name is the same resource. */
export interface File {
  /** Its name, which is unique on its node. */
  readonly name: string;
  /** Its content, whose SHA-256 is its id. */
  readonly content: string;
}

/** A file whose content was hashed. */
export interface Resource extends File {
  /** SHA-256 of the content, 64 lower-case hexadecimal digits. */
  readonly id: string;
}

/** A resource in a supernode's index. The key is its id. */
export interface ResourceEntry extends Item {
  /** The URL at which its node serves it. */
  readonly location: string;
}

/** A SHA-256 as 64 lower-case hexadecimal digits. */
export const ID = /^[0-9a-f]{64}$/;

const FILE_NAME_EXPECTED = 'expected a name without /';
/** Half of a surrogate pair is no character, so a URL cannot have it. */
const isFileName = (name: string) => /^[^/\p{Surrogate}]+$/u.test(name);
export const zFileName = z.string().refine(isFileName, FILE_NAME_EXPECTED);

/** Stands for the bytes of a real file, which a live node shares but never sends. */
const CONTENT_BY_HASH = /^urn:sha256:([0-9a-f]{64})$/;

/** A resource's id: the SHA-256 of its content. */
export function hashContent(content: string): string {
  return CONTENT_BY_HASH.exec(content)?.[1] ?? sha256(utf8ToBytes(content)).toHex();
}

export function hashFile(file: File): Resource {
  return { name: file.name, content: file.content, id: hashContent(file.content) };
}

/** The content of a file if the scenario gives only its name. */
export function defaultContent(name: string): string {
  return `content of ${name}`;
}

export function defaultResource(name: string): Resource {
  return hashFile({ name, content: defaultContent(name) });
}

/** Each name once. @throws the error of `refused` for one that is no file name. */
export function fileNames(names: readonly string[], refused = (message: string) => new SetupError(message)): string[] {
  const wrong = names.find((name) => !isFileName(name));
  if (wrong !== undefined) throw refused(`"${wrong}" is no file name; ${FILE_NAME_EXPECTED}`);
  return [...new Set(names)];
}

/** The beginning of an id, for people. */
export function shortId(id: string): string {
  return id.slice(0, 8);
}

export function idsOf(files: readonly { readonly id: string }[]): readonly string[] {
  return files.map(({ id }) => id);
}

/** A text with its ids cut short. */
export function shortenIds(text: string): string {
  return text.replace(/[0-9a-f]{64}/g, (id) => `${shortId(id)}…`);
}
