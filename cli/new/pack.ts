/**
 * Packs this Peerscope into one file that `npm install` takes, from a clone or from where it is installed.
 * With a link to the clone instead, Node would look for Vitest there and not in the new project.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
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

const PAGES = ['README.md', 'CHANGELOG.md'];
/** The groups are the text, the path, and the section. */
export const RELATIVE_LINK = /\[([^\]]*)\]\(([^):#]+)(#[^)]*)?\)/g;

/**
 * @param built a complete `build/`, if there is one.
 * @throws InputError if that fails.
 */
export function pack(built = isClone ? null : PROJECT): Tarball {
  const root = built === null ? PROJECT : join(built, '..');
  using copy = mkdtempDisposableSync(join(tmpdir(), 'peerscope-'));
  const build = join(copy.path, 'build');
  if (built !== null) cpSync(built, build, { recursive: true, filter: (path) => basename(path) !== CODE_CACHE });
  else outputOf(spawnSync(process.execPath, ['scripts/package.mjs', build], { cwd: root, encoding: 'utf8' }));
  for (const name of [...PAGES, 'LICENSE', 'package.json']) cpSync(join(root, name), join(copy.path, name));
  adaptToPackage(copy.path);
  // On Windows, npm is a script that only a shell starts. It inherits the options of an npm that has started us.
  const command = 'npm pack --silent --json=false --pack-destination=.';
  const name = outputOf(spawnSync(command, { cwd: copy.path, shell: true, encoding: 'utf8' })).trim();
  const content = readFileSync(join(copy.path, name));
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  return { name: name.replace(/\.tgz$/, `-${hash}.tgz`), content };
}

/** Rewrites the files beside `build/`, which were written for a clone. The folder must be a copy. */
export function adaptToPackage(folder: string): void {
  rewrite(join(folder, 'package.json'), (text) => {
    // npm would warn about the scripts and the tools.
    const { scripts, devDependencies, workspaces, allowScripts, ...manifest } = JSON.parse(text);
    return `${JSON.stringify(manifest, null, 2)}\n`;
  });
  // In the package, the manual and the scenarios are in `build/`.
  const relink = (link: string, text: string, path: string, section = '') =>
    existsSync(join(folder, 'build', path)) ? `[${text}](build/${path}${section})` : link;
  for (const name of PAGES) rewrite(join(folder, name), (text) => text.replace(RELATIVE_LINK, relink));
}

function rewrite(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

function outputOf({ status, stdout, stderr, error }: SpawnSyncReturns<string>): string {
  if (status === 0) return stdout;
  throw new InputError(`Peerscope cannot be packed: ${(error?.message ?? stderr).trim()}`);
}
