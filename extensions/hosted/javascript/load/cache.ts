/**
 * Keeps compiled files on disk, by a hash of their content. Without this cache, each command and
 * each of its threads would parse all packages of a program again.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { evictOldest, findCacheFolder, readChangedMs, storeInCache } from '../../../../loader/disk/cache.mjs';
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
  const folder = findCacheFolder('javascript');
  try {
    return JSON.parse(readFileSync(join(folder, key), 'utf8'));
  } catch {
    const compiled = compile(file);
    storeInCache(join(folder, key), JSON.stringify(compiled));
    if (!hasEvicted) evictOldest(folder, MAX_CACHE_BYTES);
    hasEvicted = true;
    return compiled;
  }
}

/** The compiler is in the folder of this file, as sources or in Peerscope's bundle. Two of the sources are in the loader. */
function readCompilerVersion(): string {
  const folder = new URL('.', import.meta.url);
  const files = readdirSync(folder).filter((name) => /\.[jt]s$/.test(name));
  if (!isBundled) files.push(...['strip-types', 'parse'].map((name) => `../../../../loader/typescript/${name}.ts`));
  return [folder, ...files.map((name) => readChangedMs(new URL(name, folder)))].join();
}
