/**
 * The Peerscope that is measured: this working tree, or a revision of it, started in one of the
 * ways that users have. Revisions and packages are prepared in `out/bench/`, and revisions are kept.
 */

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { orNull } from '../loader/process/errors.ts';

export const ROOT = fileURLToPath(new URL('..', import.meta.url));
const CACHE = join(ROOT, 'out/bench');

/** `./peerscope`, `npm run sim`, or the command of the packed and installed package. */
export const STARTS = ['script', 'npm', 'package'] as const;
export type Start = (typeof STARTS)[number];

export interface Installation {
  readonly name: string;
  /** The working directory of the command. */
  readonly folder: string;
  /** The words before the arguments. */
  readonly command: readonly string[];
}

/** A user's environment: without what `npm run bench` has added, and without the marks of a CI. */
export const ENV = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD$|NODE_ENV$|CI$)/.test(name)),
);

/** The commit that a revision names; null if there is none. */
export function findCommit(revision: string): string | null {
  const args = ['rev-parse', '--verify', '--short=8', '--end-of-options', `${revision}^{commit}`];
  return orNull(() => execute(ROOT, 'git', ...args).trim());
}

/** @param commit null for the working tree. */
export function install(commit: string | null, start: Start): Installation {
  const name = commit ?? 'this tree';
  const sources = folderOf(commit);
  if (commit !== null) checkOut(commit, sources);
  if (start === 'script') return { name, folder: sources, command: ['./peerscope'] };
  if (start === 'npm') return { name, folder: sources, command: ['npm', 'run', '--silent', 'sim', '--'] };
  const folder = join(CACHE, `${commit ?? 'tree'}-package`);
  if (commit === null) rmSync(folder, { recursive: true, force: true });
  prepareOnce(folder, () => installPackage(sources, folder));
  return { name, folder, command: ['node_modules/.bin/peerscope'] };
}

/** Where the sources of a revision are, once it is installed. @param commit null for the working tree. */
export function folderOf(commit: string | null): string {
  return commit === null ? ROOT : join(CACHE, commit);
}

function checkOut(commit: string, folder: string): void {
  prepareOnce(folder, () => {
    execute(ROOT, 'git', 'archive', '--output', join(folder, 'sources.tar'), commit);
    execute(folder, 'tar', '-xf', 'sources.tar');
    rmSync(join(folder, 'sources.tar'));
    // The first command installs the revision's own packages, and makes its bundle.
    execute(folder, './peerscope', '--version');
  });
}

function installPackage(sources: string, project: string): void {
  execute(sources, 'npm', 'pack', '--pack-destination', project);
  const [packed] = readdirSync(project);
  writeFileSync(join(project, 'package.json'), '{ "private": true }\n');
  execute(project, 'npm', 'install', '--no-audit', '--no-fund', `./${packed}`);
}

/** Fills a folder, unless an earlier benchmark has finished that. */
function prepareOnce(folder: string, prepare: () => void): void {
  const done = join(folder, '.prepared');
  if (existsSync(done)) return;
  console.error(`Preparing ${folder}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  prepare();
  writeFileSync(done, '');
}

export function execute(cwd: string, file: string, ...args: readonly string[]): string {
  return execFileSync(file, args, { cwd, env: ENV, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}
