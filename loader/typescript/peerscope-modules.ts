/** Which file an import of `peerscope` or zod in a user's module means, also if their project has neither. */

import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { orNull } from '../process/errors.ts';

/** In the bundle, this file is part of another one, and all modules of Peerscope lie beside it. */
const isBundled = !basename(import.meta.url).startsWith('peerscope-modules.');

/**
 * The module of Peerscope with this name, as a URL, so that there is one copy of it; null for others.
 * Settings are written with zod, so the user's project may leave it out.
 */
export function resolvePeerscopeModule(specifier: string, importer: string | undefined): string | null {
  if (specifier === 'zod' && isBundled && !isInstalled('zod', importer))
    return new URL('./zod.js', import.meta.url).href;
  const [, name = 'index'] = /^peerscope(?:\/(protocol|systems|test|hosted|live))?$/.exec(specifier) ?? [null, null];
  if (name === null) return null;
  return new URL(isBundled ? `./${name}.js` : `../../lib/${name}.ts`, import.meta.url).href;
}

function isInstalled(name: string, importer: string | undefined): boolean {
  return orNull(() => createRequire(importer ?? import.meta.url).resolve(name)) !== null;
}
