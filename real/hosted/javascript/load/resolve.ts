/** Finds the file that an import means, by the rules of Node and of TypeScript. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type PathConditions, type PathConditionsMap, resolveExports, resolveImports } from 'resolve-pkg-maps';
import type { ImportKind } from '../boundary.ts';
import { resolveTypeScriptImport } from './typescript-paths.ts';

export const isInPackage = (file: string): boolean => /[\\/]node_modules[\\/]/.test(file);

export function isInModulePackage(file: string, isLegacy: boolean): boolean {
  return findManifest('package.json', dirname(file), isLegacy)?.type === 'module';
}

/**
 * @param isLegacy whether to resolve as before the correction `importsResolveAsInNode`.
 * @returns a real path, the name of a built-in module, or null if there is no such file.
 */
export function resolveFile(specifier: string, importer: string, kind: ImportKind, isLegacy = false): string | null {
  if (isBuiltin(specifier)) return specifier;
  const asInNode = !isLegacy && prefersNode(specifier, importer, kind) ? resolveAsRequire(specifier, importer) : null;
  // `./ring` means `ring.ts` rather than `ring.json`.
  if (asInNode !== null && !asInNode.endsWith('.json')) return asInNode;
  try {
    const url = pathToFileURL(importer).href;
    const isSource = !isInPackage(importer) || (!isLegacy && /\.[cm]?ts$/.test(importer));
    const meant = isSource ? resolveTypeScriptImport(specifier, url, isLegacy) : null;
    if (meant !== null) return realpathSync(fileURLToPath(meant));
    // `require` does not find a package that has only ES modules, so it comes last.
    return resolveByManifest(specifier, importer, kind, isLegacy) ?? resolveAsRequire(specifier, importer);
  } catch {
    return null;
  }
}

/** Compiled JavaScript must not load the TypeScript sources beside it, and `..` may be a package with a `main`. */
function prefersNode(specifier: string, importer: string, kind: ImportKind): boolean {
  const isCompiled = kind === 'require' && /\.[cm]?js$/.test(importer);
  return isCompiled ? specifier.startsWith('.') : /^\.\.?$/.test(specifier);
}

function resolveAsRequire(specifier: string, importer: string): string | null {
  try {
    return createRequire(importer).resolve(specifier);
  } catch {
    return null;
  }
}

/** By `exports` and `imports` of a `package.json`; null if they do not apply. */
function resolveByManifest(specifier: string, importer: string, kind: ImportKind, isLegacy: boolean): string | null {
  const [, name, subpath = ''] = /^((?:@[^/]+\/)?\w[^/:]*)(?:\/(.*))?$/.exec(specifier) ?? [];
  const isPrivate = specifier.startsWith('#');
  if (name === undefined && !isPrivate) return null;
  const own = findManifest('package.json', dirname(importer), isLegacy);
  const isOwn = isPrivate || (own?.name === name && own.exports != null);
  const manifest = isOwn ? own : findManifest(`node_modules/${name}/package.json`, dirname(importer), isLegacy);
  const map = isPrivate ? manifest?.imports : manifest?.exports;
  if (manifest === null || map == null) return null;
  const conditions = ['node', 'module-sync', kind];
  const [target] = isPrivate
    ? resolveImports(map as PathConditionsMap, specifier, conditions)
    : resolveExports(map, subpath, conditions);
  if (!target.startsWith('./')) return resolveFile(target, importer, kind, isLegacy);
  const path = join(manifest.folder, target);
  return isLegacy ? realpathSync(path) : resolveFile(path, importer, kind);
}

interface Manifest {
  readonly folder: string;
  readonly name?: string;
  readonly type?: string;
  readonly exports?: PathConditions;
  readonly imports?: PathConditionsMap;
}

/** Looks in this folder, and then in those above it. An invalid package.json counts as empty. */
function findManifest(path: string, folder: string, isLegacy: boolean): Manifest | null {
  const file = join(folder, path);
  if (!existsSync(file)) return dirname(folder) === folder ? null : findManifest(path, dirname(folder), isLegacy);
  try {
    const text = readFileSync(file, 'utf8');
    return { ...JSON.parse(isLegacy ? text : text.replace(/^\uFEFF/, '')), folder: dirname(file) };
  } catch {
    return { folder: dirname(file) };
  }
}
