// Runs the script of a bundle (`build.mjs`), once in each thread. A copy of this file lies beside it.
//
// Node's own cache (`module.enableCompileCache`) holds only what was compiled while loading, not the
// functions that a run calls. So this one is ours, and it needs a script in place of a module.

import { createRequire } from 'node:module';
import { CodeCache } from './code-cache.mjs';
import { enableSourceMaps } from './source-maps.mjs';

// An `import` of a built-in module would also load all its lazy parts.
const require = createRequire(import.meta.url);
const { existsSync, readFileSync } = require('node:fs');
const { Script } = require('node:vm');

const url = new URL('./bundle.js', import.meta.url).href;
if (existsSync(new URL(`${url}.map`))) enableSourceMaps();

/** @type {ReturnType<typeof runScript> | undefined} */
let loaded;

/**
 * Evaluates an entry.
 * @param {string} name
 * @param use selects the cache: the first argument of the command, or the name of a thread
 * @returns its exports, or a promise of them
 */
export function loadEntry(name, use = '') {
  loaded ??= runScript(use);
  return loaded.entries[name]();
}

/**
 * Caches all that was compiled so far. A mistyped command (exit code 2) gets no cache of its own.
 * @param use as for `loadEntry`. The first entry has selected the cache, which may have been a library.
 */
export function updateCodeCache(use = '') {
  if (process.exitCode !== 2) loaded?.cache.update(loaded.script, use);
}

/** @param {string} use */
function runScript(use) {
  const source = readFileSync(new URL(url));
  const cache = new CodeCache(url, source, chooseCache(use));
  const script = new Script(source.toString('latin1'), { filename: url, cachedData: cache.read() });
  /** @type {Record<string, () => object>} */
  const entries = {};
  script.runInThisContext()(entries, { url }, (/** @type {string} */ name) => import(name), require);
  return { cache, script, entries };
}

/** Reading a cache takes time, so each command has its own. All scenarios share one. @param {string} use */
function chooseCache(use) {
  if (/^(-h|--help|-V|--version)$/.test(use)) return 'help';
  return /^[a-z]+$/.test(use) ? use : 'run';
}
