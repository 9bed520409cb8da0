// Where Peerscope keeps what it can make again, and whether that is still up to date.
//
// This is JavaScript, because the launcher and the code cache use it before any TypeScript can run.

import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { devNull, homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { ANY_VERSION, writeWhole } from './write.mjs';

/** @typedef {Readonly<Record<string, number>>} Stamps When each source of a build was last changed, by its path. */

/** A folder in the user's cache. @param {string} name */
export function findCacheFolder(name) {
  return join(process.env.XDG_CACHE_HOME || join(findHome(), '.cache'), 'peerscope', name);
}

/** In a container, a user may have no home folder. The cache then fails like one that is read-only. */
function findHome() {
  try {
    return homedir();
  } catch {
    return devNull;
  }
}

/**
 * Creates the folder if it is missing, and never fails.
 * @param {string} file @param {string | Uint8Array} content
 */
export function storeInCache(file, content) {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeWhole(file, content, ANY_VERSION);
  } catch {
    // Without the entry, the next command only takes longer.
  }
}

/** Removes the oldest entries beyond this size, and never fails. @param {string} folder @param {number} maxBytes */
export function evictOldest(folder, maxBytes) {
  try {
    const entries = readdirSync(folder).map((name) => ({ name, stats: statSync(join(folder, name)) }));
    let bytes = 0;
    for (const { name, stats } of entries.sort((a, b) => b.stats.mtimeMs - a.stats.mtimeMs)) {
      bytes += stats.size;
      if (bytes > maxBytes) rmSync(join(folder, name), { recursive: true, force: true });
    }
  } catch {
    // Another command works in the folder, or it is read-only.
  }
}

/** The last change of a file; 0 if it is missing. Git can set `mtime` back, but not `ctime`. @param {string | URL} file */
export function readChangedMs(file) {
  return statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? 0;
}

/**
 * Call it after a build.
 * @param {string} root @param {readonly string[]} sources relative to the root @param {number} startedMs
 * @returns {Stamps | null} null if a source has changed since the start, so that the build may lack the change
 */
export function stampSources(root, sources, startedMs) {
  const stamps = Object.fromEntries(sources.map((path) => [path, readChangedMs(`${root}/${path}`)]));
  return Object.values(stamps).every((ms) => ms < startedMs) ? stamps : null;
}

/** Whether no source of a build has changed. @param {string} root @param {Stamps} stamps */
export function isFresh(root, stamps) {
  return Object.entries(stamps).every(([path, ms]) => readChangedMs(`${root}/${path}`) === ms);
}
