/**
 * Keeps compiled files on disk, by a hash of their content. Without this cache, each command and
 * each of its threads would parse all packages of a program again.
 */
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { isBundled } from '../prelude.ts';
import { type Compiled, compile, type SourceFile } from './compile.ts';

/** A shorter text is compiled about as fast as its entry is read. */
const MIN_CACHED_LENGTH = 1_000;
const MAX_CACHE_BYTES = 50_000_000;

let compilerVersion: string | undefined;
let hasEvicted = false;

/** @throws ParseError */
export function compileWithCache(file: SourceFile): Compiled {
  if (file.text.length < MIN_CACHED_LENGTH) return compile(file);
  compilerVersion ??= readCompilerVersion();
  const key = createHash('sha256').update(compilerVersion).update(JSON.stringify(file)).digest('hex');
  try {
    return JSON.parse(readFileSync(join(findFolder(), key), 'utf8'));
  } catch {
    const compiled = compile(file);
    store(key, compiled);
    return compiled;
  }
}

const findFolder = () => join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'peerscope', 'javascript');

/** The compiler is in the folder of this file, as sources or in Peerscope's bundle. Two of the sources are in the loader. */
function readCompilerVersion(): string {
  const folder = new URL('.', import.meta.url);
  const files = readdirSync(folder).filter((name) => /\.[jt]s$/.test(name));
  if (!isBundled) files.push(...['strip-types', 'parse'].map((name) => `../../../../loader/typescript/${name}.ts`));
  return [folder, ...files.map((name) => statSync(new URL(name, folder)).ctimeMs)].join();
}

function store(key: string, compiled: Compiled): void {
  try {
    const folder = findFolder();
    mkdirSync(folder, { recursive: true });
    // Other threads and commands may read the entry at the same time.
    const temporary = join(folder, randomUUID());
    writeFileSync(temporary, JSON.stringify(compiled));
    renameSync(temporary, join(folder, key));
    if (!hasEvicted) evictOldest(folder);
  } catch {
    // Without the cache, the next command only starts more slowly.
  }
}

function evictOldest(folder: string): void {
  hasEvicted = true;
  const entries = readdirSync(folder).map((name) => ({ name, stats: statSync(join(folder, name)) }));
  let bytes = 0;
  for (const { name, stats } of entries.sort((a, b) => b.stats.mtimeMs - a.stats.mtimeMs)) {
    bytes += stats.size;
    if (bytes > MAX_CACHE_BYTES) rmSync(join(folder, name), { force: true });
  }
}
