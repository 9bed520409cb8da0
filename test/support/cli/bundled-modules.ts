/**
 * Takes the place of `cli/shell/modules.ts` in the long tests (see `vitest.config.ts`). A command that
 * a test calls in its own process then starts its threads and child processes from the bundle, as a
 * user's command does. From the sources, each thread would load for several seconds.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '../repository.ts';

// Any command makes a new bundle if a source file has changed.
execFileSync(process.execPath, ['scripts/sim.mjs', '--version'], { cwd: root });
const { name } = JSON.parse(readFileSync(join(root, 'dist/newest.json'), 'utf8'));

export const resolveEntry = (source: string) => join(root, 'dist', name, `${basename(source, '.ts')}.js`);
export const MODULE_OPTIONS = ['--enable-source-maps'];
