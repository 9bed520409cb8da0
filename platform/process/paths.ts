import { relative, sep } from 'node:path';

/** A relative path with `/` on every platform, for messages, proposed commands and stored files. */
export const portableRelative = (from: string, to: string): string => relative(from, to).replaceAll(sep, '/');
