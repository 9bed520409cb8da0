// Errors say where they are in the sources, and not in the bundle. Node can do this too, but it reads all
// source maps at each start. This reads one when an error is in it.

import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

/** By the URL of a file in the bundle. @type {Map<string, SourceMap | null>} */
const maps = new Map();

export function enableSourceMaps() {
  Error.prepareStackTrace = (error, frames) =>
    [String(error), ...frames.map((frame) => `    at ${inSource(String(frame))}`)].join('\n');
}

/** @param {string} frame such as `onTimer (file:///project/dist/1/main.js:9:14)` */
function inSource(frame) {
  return frame.replace(/(file:.*\.js):(\d+):(\d+)/, (place, url, line, column) => {
    const entry = mapOf(url)?.findEntry(line - 1, column - 1);
    if (entry === undefined || !('originalSource' in entry)) return place;
    return `${fileURLToPath(new URL(entry.originalSource, url))}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  });
}

/** @param {string} url */
function mapOf(url) {
  let map = maps.get(url);
  if (map === undefined) {
    try {
      map = new SourceMap(JSON.parse(readFileSync(`${fileURLToPath(url)}.map`, 'utf8')));
    } catch {
      map = null; // not of the bundle
    }
    maps.set(url, map);
  }
  return map;
}
