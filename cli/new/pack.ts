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

/** @throws InputError if that fails. */
export function pack(): Tarball {
  const root = isClone ? PROJECT : join(PROJECT, '..');
  using copy = mkdtempDisposableSync(join(tmpdir(), 'peerscope-'));
  const build = join(copy.path, 'build');
  if (isClone) outputOf(spawnSync(process.execPath, ['scripts/package.mjs', build], { cwd: root, encoding: 'utf8' }));
  else cpSync(PROJECT, build, { recursive: true, filter: (path) => basename(path) !== CODE_CACHE });
  for (const name of [...PAGES, 'LICENSE', 'package.json']) cpSync(join(root, name), join(copy.path, name));
  adaptToPackage(copy.path);
  // On Windows, npm is a script that only a shell starts.
  const name = outputOf(spawnSync('npm pack --silent', { cwd: copy.path, shell: true, encoding: 'utf8' })).trim();
  const content = readFileSync(join(copy.path, name));
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  return { name: name.replace(/\.tgz$/, `-${hash}.tgz`), content };
}

/** Rewrites the files beside `build/`, which were written for a clone. */
export function adaptToPackage(folder: string): void {
  rewrite(join(folder, 'package.json'), (text) => {
    // npm would warn about the scripts and the tools.
    const { scripts, devDependencies, workspaces, allowScripts, ...manifest } = JSON.parse(text);
    return `${JSON.stringify(manifest, null, 2)}\n`;
  });
  linkToBuild(folder);
}

/** In the package, the manual and the scenarios are in `build/`. */
export function linkToBuild(folder: string): void {
  const relink = (link: string, text: string, path: string, section = '') =>
    existsSync(join(folder, 'build', path)) ? `[${text}](build/${path}${section})` : link;
  for (const name of PAGES) rewrite(join(folder, name), (text) => text.replace(RELATIVE_LINK, relink));
}

/** The inverse of `linkToBuild`. */
export function linkToSources(folder: string): void {
  for (const name of PAGES) rewrite(join(folder, name), (text) => text.replaceAll('](build/', ']('));
}

function rewrite(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

function outputOf({ status, stdout, stderr, error }: SpawnSyncReturns<string>): string {
  if (status === 0) return stdout;
  throw new InputError(`Peerscope cannot be packed: ${(error?.message ?? stderr).trim()}`);
}
