/**
 * Before the correction `importsResolveAsInNode`, a file came before a folder of the same name, and
 * a TypeScript source before its compiled file. A package.json with a byte order mark was empty.
 */
import { realpathSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { isAbsolute } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { ImportKind } from '../../../../loader/typescript/manifest.ts';
import { isInModulePackage, mapSpecifier } from '../../../../loader/typescript/manifest.ts';
import { isInPackage, type Resolver } from '../../../../loader/typescript/node-resolution.ts';
import { resolveAsFile } from '../../../../loader/typescript/paths.ts';

export const LEGACY_RESOLVER: Resolver = {
  resolveFile,
  isInModulePackage: (file) => isInModulePackage(file, JSON.parse),
};

function resolveFile(specifier: string, importer: string, kind: ImportKind): string | null {
  if (isBuiltin(specifier)) return specifier;
  try {
    const meant = isInPackage(importer) ? null : resolveAsFile(specifier, pathToFileURL(importer).href);
    if (meant !== null) return realpathSync(fileURLToPath(meant));
    const target = mapSpecifier(specifier, importer, kind, JSON.parse);
    if (target !== null && isAbsolute(target)) return realpathSync(target);
    return (target && resolveFile(target, importer, kind)) ?? createRequire(importer).resolve(specifier);
  } catch {
    return null;
  }
}
