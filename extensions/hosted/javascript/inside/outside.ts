/**
 * The realm's access to Peerscope and to the real Node. All code in this folder runs inside a
 * realm, once for each process, so a variable of a module here belongs to one process.
 */
import type { Outside } from '../boundary.ts';

/** The parameter of the function that `prelude-build.mjs` puts around this code. */
declare const $outside: Outside;

export const outside = $outside;

/** Where the program believes its files are. The real folder must not change a run. */
export const FOLDER = '/app';

export type AnyFunction = (...args: unknown[]) => unknown;

interface RealModules {
  assert: typeof import('node:assert');
  buffer: typeof import('node:buffer');
  console: typeof import('node:console');
  crypto: typeof import('node:crypto');
  events: typeof import('node:events');
  fs: typeof import('node:fs');
  module: typeof import('node:module');
  net: typeof import('node:net');
  path: typeof import('node:path');
  string_decoder: typeof import('node:string_decoder');
  url: typeof import('node:url');
  util: typeof import('node:util');
}

const realModules: Partial<RealModules> = {};

/**
 * A module of the real Node. Only its synchronous, pure functions may be used: a promise from
 * outside would go on after the step has ended.
 */
export function real<Name extends keyof RealModules>(name: Name): RealModules[Name] {
  realModules[name] ??= outside.getBuiltin(name) as RealModules[Name];
  return realModules[name] as RealModules[Name];
}

/** The absolute path for a path or file URL of the program, which sees POSIX paths on every host. */
export function resolveFile(file: unknown): string {
  const text = String(file);
  const path = text.startsWith('file:') ? real('url').fileURLToPath(text, { windows: false }) : text;
  return real('path').posix.resolve(FOLDER, path);
}
