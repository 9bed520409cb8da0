// Errors say where they are in the sources, and not in the bundle. Node does this only for modules,
// and reads their source maps at each start. This reads one when an error is in it.

import { createRequire, findSourceMap, SourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

const { readFileSync } = createRequire(import.meta.url)('node:fs');

/** By the URL of a file in the bundle. @type {Map<string, SourceMap | null>} */
const maps = new Map();

export function enableSourceMaps() {
  // Vitest has its own hook, without which a failure would name a wrong line of the test.
  const ofVitest = '__vitest_worker__' in globalThis ? Error.prepareStackTrace : undefined;
  Error.prepareStackTrace = (error, frames) =>
    ofVitest?.(error, frames).replace(/^ +at .*/gm, inSource) ??
    [String(error), ...frames.map((frame) => `    at ${inSource(String(frame))}`)].join('\n');
}

/** @param {string} frame such as `onTimer (file:///project/dist/1/bundle.js:9:14)` */
function inSource(frame) {
  return frame.replace(/(file:.*\.js):(\d+):(\d+)/, (place, url, line, column) => {
    const entry = mapOf(url)?.findEntry(line - 1, column - 1);
    if (entry === undefined || !('originalSource' in entry)) return place;
    return `${fileURLToPath(new URL(entry.originalSource, url))}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  });
}

/** @param {string} url */
function mapOf(url) {
  return maps.getOrInsertComputed(url, () => {
    try {
      // In threads and child processes, Node has the maps of the user's modules.
      return findSourceMap(url) ?? new SourceMap(JSON.parse(readFileSync(`${fileURLToPath(url)}.map`, 'utf8')));
    } catch {
      return null; // not of the bundle
    }
  });
}
