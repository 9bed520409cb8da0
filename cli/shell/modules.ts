/**
 * The entry modules of worker threads and child processes. They run the same code as this process:
 * the sources, or the bundle (`scripts/bundle/build.mjs`), where all files are in one folder.
 */

import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isBundled } from '../../loader/process/installation.ts';

/** Node's options for running them. */
export const MODULE_OPTIONS: readonly string[] = isBundled
  ? ['--enable-source-maps']
  : ['--import', new URL('../../scripts/typescript.mjs', import.meta.url).href];

/** @param source its path from the module that asks. @param from the URL of that module. */
export function resolveEntry(source: string, from: string): string {
  return fileURLToPath(new URL(isBundled ? basename(source).replace(/ts$/, 'js') : source, from));
}
