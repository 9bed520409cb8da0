/** Vitest takes longer to load the sources than to run a user's test. So such a test uses the command's bundle. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

/** Matches the path of a file that the bundle may contain. */
const SOURCE = /^(?:cli|extensions|lib|loader|player|protocols|scripts|sim|tui)[\\/]/;

/**
 * The folder of an up-to-date bundle, which this makes if there is none. Null if the selected tests may need the
 * sources, or if those cannot be bundled: Vitest then shows what is wrong with them.
 * @param filters the arguments of `npm test`. Options, such as `--watch` and `--coverage`, need the sources.
 */
export function findBundleForTests(root: string, filters: readonly string[]): string | null {
  if (filters.length === 0 || filters.some((each) => each.startsWith('-'))) return null;
  if (!filters.every((filter) => needsOnlyPackage(root, selectTests(root, filter)))) return null;
  const fresh = findFreshBundle(root);
  if (fresh !== null) return fresh;
  spawnSync(process.execPath, [join(root, 'scripts/sim.mjs'), '--version'], { stdio: 'ignore' });
  return findFreshBundle(root);
}

/** `sim.mjs` lists the sources of its newest bundle, with the times of their last changes. */
function findFreshBundle(root: string): string | null {
  try {
    const { name, files } = JSON.parse(readFileSync(join(root, 'dist/newest.json'), 'utf8'));
    // The first `npm test` installs more packages, but the lock file keeps the versions of the bundled ones.
    const inputs = Object.keys(files).filter((file) => !file.startsWith('node_modules/'));
    return inputs.every((file) => statSync(join(root, file)).ctimeMs === files[file]) ? join(root, 'dist', name) : null;
  } catch {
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
function needsOnlyPackage(root: string, tests: readonly string[]): boolean {
  const reached = new Set(tests);
  for (const file of reached) {
    // Without its extension, an import names no file, and may lead anywhere.
    if (SOURCE.test(relative(root, file)) || !statSync(file, { throwIfNoEntry: false })?.isFile()) return false;
    const text = readFileSync(file, 'utf8');
    if (/\bvi\.|\bimport\(/.test(text)) return false;
    for (const [, path] of text.matchAll(/['"](\.\.?\/.*?)['"]/g)) reached.add(join(dirname(file), path));
  }
  return tests.length > 0;
}
