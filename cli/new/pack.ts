/**
 * Packs this Peerscope into one file that `npm install` takes, from a clone or from where it is installed.
 * With a link to the clone instead, Node would look for Vitest there and not in the new project.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { InputError } from '../../loader/process/errors.ts';
import { isClone, PROJECT } from '../../loader/process/installation.ts';

export interface Tarball {
  /** It has a hash of the content, because npm refuses a file that has changed since the last install. */
  readonly name: string;
  readonly content: Uint8Array;
}

/** The folder of `scripts/bundle/code-cache.mjs`. Its files have the paths of this computer. */
const CODE_CACHE = 'compiled';

/** @throws InputError if that fails. */
export function pack(): Tarball {
  const root = isClone ? PROJECT : join(PROJECT, '..');
  const copy = mkdtempSync(join(tmpdir(), 'peerscope-'));
  try {
    const build = join(copy, 'build');
    if (isClone) outputOf(spawnSync(process.execPath, ['scripts/package.mjs', build], { cwd: root, encoding: 'utf8' }));
    else cpSync(PROJECT, build, { recursive: true, filter: (path) => basename(path) !== CODE_CACHE });
    for (const name of ['README.md', 'CHANGELOG.md', 'LICENSE']) cpSync(join(root, name), join(copy, name));
    // Scripts and tools are for a clone, and npm would warn about them.
    const { scripts, devDependencies, workspaces, allowScripts, ...manifest } = JSON.parse(
      readFileSync(join(root, 'package.json'), 'utf8'),
    );
    writeFileSync(join(copy, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
    // On Windows, npm is a script that only a shell starts.
    const name = outputOf(spawnSync('npm pack --silent', { cwd: copy, shell: true, encoding: 'utf8' })).trim();
    const content = readFileSync(join(copy, name));
    const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
    return { name: name.replace(/\.tgz$/, `-${hash}.tgz`), content };
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

function outputOf({ status, stdout, stderr, error }: SpawnSyncReturns<string>): string {
  if (status === 0) return stdout;
  throw new InputError(`Peerscope cannot be packed: ${(error?.message ?? stderr).trim()}`);
}
