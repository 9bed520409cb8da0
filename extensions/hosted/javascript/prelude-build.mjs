// How esbuild makes the prelude: a function that takes the `Outside`, and returns the `Inside`.
// This is JavaScript because `scripts/bundle/build.mjs` reads it before anything can run TypeScript.

/** @type {import('esbuild').BuildOptions} */
export const PRELUDE_BUILD = {
  entryPoints: { prelude: 'extensions/hosted/javascript/inside/main.ts' },
  bundle: true,
  format: 'cjs',
  platform: 'browser',
  target: 'node26',
  // What the package readable-stream imports. It gets the realm's modules of these names.
  // Without the wildcard, `events/events.js` would be external too.
  external: ['abort-controller', 'buffer', '*events', 'process', 'string_decoder'],
  banner: { js: '(function ($outside, require) { "use strict"; const module = {};' },
  footer: { js: 'return module.exports.inside})' },
  minifyWhitespace: true,
  legalComments: 'none',
};
