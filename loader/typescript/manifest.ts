/** What a `package.json` says about an import. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type PathConditions, type PathConditionsMap, resolveExports, resolveImports } from 'resolve-pkg-maps';
import { noteInput } from '../inputs.ts';
import { orNull } from '../process/errors.ts';

/** A package may have other files for `import` than for `require`. */
export type ImportKind = 'import' | 'require';

interface Manifest {
  readonly folder: string;
  readonly name?: string;
  readonly type?: string;
  readonly exports?: PathConditions;
  readonly imports?: PathConditionsMap;
}

export function isInModulePackage(file: string): boolean {
  return findManifest('package.json', dirname(file))?.type === 'module';
}

/** By `exports` and `imports`: an absolute path or another specifier; null if they do not apply. */
export function mapSpecifier(specifier: string, importer: string, kind: ImportKind) {
  const [, name, subpath = ''] = /^((?:@[^/]+\/)?\w[^/:]*)(?:\/(.*))?$/.exec(specifier) ?? [];
  const isPrivate = specifier.startsWith('#');
  if (name === undefined && !isPrivate) return null;
  const own = findManifest('package.json', dirname(importer));
  const isOwn = isPrivate || (own?.name === name && own.exports != null);
  const manifest = isOwn ? own : findManifest(`node_modules/${name}/package.json`, dirname(importer));
  const map = isPrivate ? manifest?.imports : manifest?.exports;
  if (manifest === null || map == null) return null;
  const conditions = ['node', 'module-sync', kind];
  const [target] = isPrivate
    ? resolveImports(map as PathConditionsMap, specifier, conditions)
    : resolveExports(map, subpath, conditions);
  return target.startsWith('./') ? join(manifest.folder, target) : target;
}

/** Looks in this folder, and then in those above it. An invalid package.json counts as empty. */
function findManifest(path: string, folder: string): Manifest | null {
  const file = join(folder, path);
  if (!existsSync(file)) return dirname(folder) === folder ? null : findManifest(path, dirname(folder));
  noteInput(file);
  // Like Node, this accepts a byte order mark.
  const fields = orNull(() => JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')));
  return { ...fields, folder: dirname(file) };
}
