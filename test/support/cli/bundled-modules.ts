/**
 * Takes the place of `cli/shell/modules.ts` in the long tests (see `vitest.config.ts`). A command that
 * a test calls in its own process then starts its threads and child processes from the bundle, as a
 * user's command does. From the sources, each thread would load for several seconds.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as sources from '../../../cli/shell/modules';
import { root } from '../repository.ts';

// Any command makes a new bundle if a source file has changed.
execFileSync(process.execPath, ['scripts/sim.mjs', '--version'], { cwd: root });
const { name } = JSON.parse(readFileSync(join(root, 'dist/newest.json'), 'utf8'));
const findInBundle = (source: string) => join(root, 'dist', name, `${basename(source, '.ts')}.js`);

export const HUNT_WORKER = findInBundle(sources.HUNT_WORKER);
export const STUDY_WORKER = findInBundle(sources.STUDY_WORKER);
export const VERIFY_CHILD = findInBundle(sources.VERIFY_CHILD);
export const LIVE_PARTICIPANT = findInBundle(sources.LIVE_PARTICIPANT);
export const GRADING_CHILD = findInBundle(sources.GRADING_CHILD);
export const MODULE_OPTIONS = ['--enable-source-maps'];
