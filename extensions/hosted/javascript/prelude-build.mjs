// How esbuild makes the prelude: a function that takes the `Outside`, and returns the `Inside`.
// This is JavaScript because `scripts/bundle/build.mjs` reads it before anything can run TypeScript.

/** The files of Node that `inside/node/stream.ts` runs. They are plain JavaScript, without I/O. */
const STREAM_FILES = /^(stream|stream\/promises|internal\/fixed_queue|internal\/streams\/(?!fast-utf8)[a-z-]+)$/;

/** @returns {import('esbuild').BuildOptions} */
export function describePrelude() {
  return {
    entryPoints: { prelude: 'extensions/hosted/javascript/inside/main.ts' },
    bundle: true,
    format: 'cjs',
    platform: 'browser',
    target: 'node26',
    banner: { js: `(function ($outside) { "use strict"; const module = {}, $nodeFiles = {${copyStreamFiles()}};` },
    footer: { js: 'return module.exports.inside})' },
    minifyWhitespace: true,
    legalComments: 'none',
  };
}

/** The package thus has the streams of the Node that packed it, whichever Node runs it later. */
function copyStreamFiles() {
  // No other function gives the text of Node's modules.
  const sources = Reflect.get(process, 'binding')('natives');
  const names = Object.keys(sources).filter((name) => STREAM_FILES.test(name));
  return names.map((name) => `"${name}"(module, require, primordials) {${sources[name]}\n}`).join();
}
