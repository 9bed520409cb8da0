/**
 * Builds a Go program as WebAssembly. Go caches compiled packages, and skips the linker if the
 * output file is up to date; so the last output for each program is kept in the user's cache.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { evictOldest, findCacheFolder, storeInCache } from '../../../loader/disk/cache.mjs';
import { noteInput } from '../../../loader/inputs.ts';
import { orNull } from '../../../loader/process/errors.ts';
import { ProgramError } from '../program.ts';
import { writeOverlay } from './overlay.ts';
import { findToolchain, runGo, type Target, WASM } from './toolchain.ts';

export interface Build {
  readonly wasm: Uint8Array;
  readonly glue: string;
}

/** Without paths and version control, the same sources give the same bytes in every folder. */
const FLAGS = ['-trimpath', '-buildvcs=false'];

/** Room for about twenty programs. */
const MAX_CACHE_BYTES = 100_000_000;

/**
 * @param path a folder, or a `.go` file.
 * @throws ProgramError with the compiler's messages.
 */
export function build(path: string): Build {
  const { folder, attempts, toolchain } = planBuild(path);
  const wasm = withCachedOutput(path, (output) =>
    compile(attempts, folder, [...writeOverlay(toolchain, dirname(output)), '-o', output], WASM),
  );
  return { glue: toolchain.glue, wasm };
}

/** The same for this host, for a run in real time. @param output the path of the executable. */
export function buildNative(path: string, output: string): void {
  const { folder, attempts } = planBuild(path);
  compile(attempts, folder, ['-o', output], {});
}

/** @returns as `attempts` the lists of files to try, in order. */
function planBuild(path: string) {
  const isFolder = fs.statSync(path).isDirectory();
  const folder = isFolder ? path : dirname(path);
  const { mains, helpers } = listSources(folder);
  const main = isFolder ? chooseMain(folder, mains) : basename(path);
  const toolchain = findToolchain(folder);
  // Only a module has packages in subfolders. A lone program may lie in a huge folder, such as the user's home.
  const patterns = toolchain.isInModule ? ['**/*.go', 'go.{mod,sum}'] : ['*.go'];
  for (const name of fs.globSync(patterns, { cwd: folder })) noteInput(join(folder, name));
  // A folder of exercises has several programs, and its other files may belong to any of them.
  const isOnlyProgram = mains.length === 1 && mains[0] === main;
  const together = [main, ...helpers.filter((file) => file !== main)];
  const attempts = isOnlyProgram ? [toolchain.isInModule ? ['.'] : together] : [[main], together];
  return { folder, attempts, toolchain };
}

/** The files of `package main` in a folder, with and without a function `main`. */
function listSources(folder: string): { mains: readonly string[]; helpers: readonly string[] } {
  const sources = fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && /^[^._].*(?<!_test)\.go$/.test(entry.name))
    .map(({ name }) => ({ name, text: fs.readFileSync(join(folder, name), 'utf8') }))
    .filter(({ text }) => /^package main\b/m.test(text));
  const names = (hasMain: boolean) =>
    sources.filter(({ text }) => /^func main\(/m.test(text) === hasMain).map(({ name }) => name);
  return { mains: names(true), helpers: names(false) };
}

function chooseMain(folder: string, mains: readonly string[]): string {
  if (mains.length === 1) return mains[0];
  if (mains.length > 1) throw new ProgramError(`${folder} has several programs. Name one: ${mains.join(', ')}.`);
  throw new ProgramError(`${folder} has no Go file with "func main". Name the program's own file or folder.`);
}

/** Tries further files only while names are undefined. */
function compile(
  [files, ...others]: readonly (readonly string[])[],
  folder: string,
  flags: readonly string[],
  target: Target,
): void {
  const { error } = runGo(['build', ...FLAGS, ...flags, ...files], folder, target);
  if (error === null) {
    noteEmbeddedFiles(files, folder, target);
    return;
  }
  if (others.length === 0 || !error.includes('undefined')) {
    const hint =
      target === WASM && /undefined: (syscall|unix)\.|build constraints exclude/.test(error)
        ? '\n  hint: it is built for GOOS=js, which has no cgo, and few signals and system calls; --real-time builds it for this host'
        : '';
    throw new ProgramError(`Go cannot build the program in ${folder}:\n${error.replace(/^# .*\n/gm, '')}${hint}`);
  }
  compile(others, folder, flags, target);
}

/** Go itself resolves the patterns of `go:embed`, in all packages of the program. */
function noteEmbeddedFiles(files: readonly string[], folder: string, target: Target): void {
  const format = '{{range .EmbedFiles}}{{$.Dir}}/{{.}}\n{{end}}';
  const { stdout } = runGo(['list', ...FLAGS, '-deps', '-f', format, ...files], folder, target);
  for (const file of stdout.split('\n')) if (file !== '') noteInput(file);
}

/** Each build works on its own copy, because threads and other commands build at the same time. */
function withCachedOutput(path: string, write: (output: string) => void): Uint8Array {
  const cache = findCacheFolder('go');
  const cached = join(cache, `${createHash('sha256').update(path).digest('hex').slice(0, 20)}.wasm`);
  using folder = fs.mkdtempDisposableSync(join(tmpdir(), 'peerscope-build-'));
  const output = join(folder.path, 'main.wasm');
  orNull(() => fs.copyFileSync(cached, output));
  write(output);
  const wasm = fs.readFileSync(output);
  storeInCache(cached, wasm);
  evictOldest(cache, MAX_CACHE_BYTES);
  return wasm;
}
