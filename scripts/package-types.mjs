// The types of the npm package: those of the modules in `lib/`, and all that they mention.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @param {string} root the project's folder @param {string} out */
export function writeTypes(root, out) {
  const args = ['node_modules/typescript/bin/tsc', '-p', 'lib', '--outDir', out];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', process.stderr, 'inherit'] });
  if (status !== 0) throw new Error('the types could not be written');
  const wanted = collectImportedTypes(
    ['index', 'protocol', 'systems', 'test', 'hosted', 'live'].map((name) => join(out, `lib/${name}.d.ts`)),
  );
  for (const name of readdirSync(out, { recursive: true, encoding: 'utf8' })) {
    const file = join(out, name);
    if (/\.d\.m?ts$/.test(name) && !wanted.has(file)) rmSync(file);
  }
}

/** These files with types, and those that they import. @param {readonly string[]} files */
function collectImportedTypes(files) {
  const found = new Set(files);
  // The set grows while the loop runs.
  for (const file of found) {
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/(?:from|import\(?)\s*["'](\.[^"']+)["']/g)) {
      found.add(join(dirname(file), path.replace(/\.[jt]sx?$/, '.d.ts')));
    }
  }
  return found;
}
