/** Finds the npm packages that a user's module imports. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { resolveExports } from 'resolve-pkg-maps';
import { resolveTypeScriptImport } from './resolve.ts';

/** The folder of the package that a specifier such as `@scope/name/part` names; null if it is not installed. */
export function findPackage(specifier: string, folder: string): string | null {
  const [name] = splitSpecifier(specifier);
  if (name === '') return null;
  const found = join(folder, 'node_modules', name);
  if (existsSync(join(found, 'package.json'))) return realpathSync(found);
  return dirname(folder) === folder ? null : findPackage(specifier, dirname(folder));
}

export function readManifest(folder: string) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/** The file that an import means. @throws if there is none. */
export function resolveImport(specifier: string, importer: string): string {
  const meant = resolveTypeScriptImport(specifier, pathToFileURL(importer).href);
  if (meant !== null) return fileURLToPath(meant);
  try {
    return createRequire(importer).resolve(specifier);
  } catch (error) {
    // `require` does not find a package that has only ES modules.
    const folder = findPackage(specifier, dirname(importer));
    const exports = folder === null ? undefined : readManifest(folder).exports;
    if (folder === null || exports === undefined) throw error;
    const [file] = resolveExports(exports, splitSpecifier(specifier)[1], ['import']);
    return join(folder, file);
  }
}

/** The name is empty for a path. */
function splitSpecifier(specifier: string): readonly [name: string, subpath: string] {
  const [, name = '', subpath = ''] = /^((?:@[^/]+\/)?\w[^/:]*)(?:\/(.*))?$/.exec(specifier) ?? [];
  return [name, subpath];
}
