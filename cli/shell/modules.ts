/**
 * The entry modules of worker threads and child processes. They run the same code as this process:
 * the sources, or the bundle (`scripts/bundle/build.mjs`), where all files are in one folder.
 */

import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isBundled } from '../../loader/process/installation.ts';

export const HUNT_WORKER = resolveEntry('../hunt/worker.ts');
export const STUDY_WORKER = resolveEntry('../../extensions/study/cli/thread.ts');
export const VERIFY_CHILD = resolveEntry('../verify/child.ts');
export const LIVE_PARTICIPANT = resolveEntry('../../extensions/live/cli/participant.ts');
export const GRADING_CHILD = resolveEntry('../../extensions/grading/cli/grading-child.ts');

/** Node's options for running them. */
export const MODULE_OPTIONS: readonly string[] = isBundled
  ? ['--enable-source-maps']
  : ['--import', new URL('../../scripts/typescript.mjs', import.meta.url).href];

function resolveEntry(source: string): string {
  return fileURLToPath(new URL(isBundled ? basename(source).replace(/ts$/, 'js') : source, import.meta.url));
}
