/** The code that a user's systems depend on, for its hash. It is only read, so it may use all of Node. */
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { orNull } from '../shell/errors.ts';
import { findPackage, readManifest, resolveImport } from '../typescript/packages.ts';
import { resolveTypeScriptImport } from '../typescript/resolve.ts';
import { PEERSCOPE_MODULE, REQUIRE, transpile } from '../typescript/script.ts';

/**
 * The texts of the module, of the modules that it imports, and of the imported packages with their
 * dependencies. Their order does not depend on where the project is.
 */
export function readOwnSources(entry: string): readonly string[] {
  const modules = new Set([entry]);
  const packages = new Set<string>();
  const texts: string[] = [];
  // Both sets grow while their loops run.
  for (const file of modules) {
    const text = readFileSync(file, 'utf8');
    // A syntax error is reported when the module is loaded.
    const code = orNull(() => transpile(text, file, true)) ?? text;
    texts.push(code);
    for (const [, , specifier] of code.matchAll(REQUIRE)) {
      if (isBuiltin(specifier) || PEERSCOPE_MODULE.test(specifier)) continue;
      const isOwn = resolveTypeScriptImport(specifier, pathToFileURL(file).href) !== null;
      const folder = isOwn ? null : findPackage(specifier, dirname(file));
      // An optional import may be missing.
      const found = folder ?? orNull(() => resolveImport(specifier, file));
      if (found !== null) (folder === null ? modules : packages).add(found);
    }
  }
  for (const folder of packages) {
    for (const file of listCodeFiles(folder)) texts.push(readFileSync(file, 'utf8'));
    // Optional dependencies differ between platforms, and the workers of a queue need the same hash.
    for (const name of Object.keys(readManifest(folder).dependencies ?? {})) {
      const found = findPackage(name, folder);
      if (found !== null) packages.add(found);
    }
  }
  return texts;
}

function listCodeFiles(folder: string): readonly string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^(node_modules|\..*)$/.test(entry.name) ? [] : listCodeFiles(path);
    return entry.isFile() && /(?<!\.d)\.([cm]?[jt]sx?|json)$/.test(entry.name) ? [path] : [];
  });
}
