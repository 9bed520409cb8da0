/** Paths with `/` on every platform, for messages, proposed commands and stored files. */
import { join, relative, sep } from 'node:path';

export const portableJoin = (...parts: readonly string[]): string => join(...parts).replaceAll(sep, '/');

export const portableRelative = (from: string, to: string): string => relative(from, to).replaceAll(sep, '/');
