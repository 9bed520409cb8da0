/** Vitest takes longer to load the sources than to run a user's test. So such a test uses the command's bundle. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

/**
 * The folder of the bundle; see `sim.mjs`. Null if it is stale, or if the selected tests may need the sources.
 * @param args of Vitest. Options, such as `--watch` and `--coverage`, need the sources.
 */
export function findBundleForTests(root: string, [command, ...filters]: readonly string[]): string | null {
  if (command !== 'run' || filters.length === 0 || filters.some((each) => each.startsWith('-'))) return null;
  try {
    const { name, files } = JSON.parse(readFileSync(join(root, 'dist/newest.json'), 'utf8'));
    // The first `npm test` installs more packages, but the lock file keeps the versions of the bundled ones.
    const inputs = Object.keys(files).filter((file) => !file.startsWith('node_modules/'));
    if (inputs.some((file) => statSync(join(root, file)).ctimeMs !== files[file])) return null;
    const tests = filters.map((filter) => selectTests(root, filter));
    const sources = new Set(inputs.map((file) => join(root, file)));
    return tests.every((each) => needsOnlyPackage(each, sources)) ? join(root, 'dist', name) : null;
  } catch {
    // There is no bundle, or a path names no file.
    return null;
  }
}

/** As in Vitest, a filter is any part of a path. */
function selectTests(root: string, filter: string): readonly string[] {
  const part = relative(root, resolve(root, filter)).toLowerCase();
  return readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.test\.tsx?$/.test(file) && join('test', file).toLowerCase().includes(part))
    .map((file) => join(root, 'test', file));
}

/** A source beside the bundle would be a second copy of its module, and `vi` cannot mock a part of the bundle. */
function needsOnlyPackage(tests: readonly string[], sources: ReadonlySet<string>): boolean {
  const reached = new Set(tests);
  for (const file of reached) {
    const text = readFileSync(file, 'utf8');
    if (sources.has(file) || /\bvi\.|\bimport\(/.test(text)) return false;
    for (const [, path] of text.matchAll(/['"](\.\.?\/.*?)['"]/g)) reached.add(join(dirname(file), path));
  }
  return tests.length > 0;
}
