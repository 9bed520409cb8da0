/** Where Peerscope is installed, and whether it runs from the sources or from the bundle. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const isBundled = basename(import.meta.url) !== 'installation.ts';

/** The folder of the project or of the npm package: it has the sources, the scenarios and the documentation. */
export const PROJECT = fileURLToPath(new URL('../../', import.meta.url));

/** The folder of the bundle that runs; null for the sources. */
export const BUNDLE = isBundled ? fileURLToPath(new URL('.', import.meta.url)) : null;

/** Whether the program runs in a clone: the npm package does not have this script. */
export const isClone = existsSync(join(PROJECT, 'scripts/sim.mjs'));
