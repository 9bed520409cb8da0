/** Bundles the web UI: its code, the code of its worker, and its style with the font. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import type { Plugin } from 'esbuild';
import { BUNDLE, PROJECT } from '../../../loader/process/installation.ts';
import type { Code } from '../../../sim/report/code.ts';
import { keepBuilt } from './keep-built.ts';

export interface Bundle {
  readonly page: string;
  readonly engine: string;
  readonly style: string;
}

const made = new Map<string, Promise<Bundle>>();

/** @param modules those with more systems, such as the user's own. */
export function bundle(...modules: readonly (Code | null)[]): Promise<Bundle> {
  const own = modules.filter((module) => module !== null);
  return made.getOrInsertComputed(JSON.stringify(own), () => make(own));
}

async function make(own: readonly Code[]): Promise<Bundle> {
  const [page, engine, style] = await Promise.all([
    loadAsset('./extensions/web/browser/main'),
    own.length === 0 ? loadAsset('./extensions/web/browser/worker/main') : ownEngine(own),
    loadAsset('./extensions/web/browser/page.css'),
  ]);
  return { page, engine, style };
}

async function ownEngine(own: readonly Code[]): Promise<string> {
  const [engine, { bundleOwnSystems }] = await Promise.all([
    loadAsset('./extensions/web/browser/worker/own-systems'),
    import('./own-script.ts'),
  ]);
  const scripts = own.map(({ kind, path }) =>
    kind === 'program' ? '$peerscope.addMaelstrom();' : bundleOwnSystems(path),
  );
  return [engine, ...(await Promise.all(scripts))].join('\n');
}

/** zod brings its messages in 50 languages. */
const englishOnly: Plugin = {
  name: 'english-only',
  setup({ onLoad }) {
    onLoad({ filter: /zod[\\/]v4[\\/]locales[\\/]index\.c?js$/ }, () => ({
      contents: "export { default as en } from './en.js';",
    }));
  },
};

/** The npm package has these files already, compressed (`scripts/package.mjs`). */
export const packedName = (entry: string) => `${entry.replace('./extensions/web/browser/', '').replace('/', '-')}.br`;

/** The text of one file of the page. @param entry `./extensions/web/browser/main`, without the ending of code. */
export async function loadAsset(entry: string): Promise<string> {
  const packed = join(PROJECT, 'code/web', packedName(entry));
  return existsSync(packed) ? brotliDecompressSync(readFileSync(packed)).toString() : keepAsset(entry);
}

/** Without a bundle, as in the tests, a process builds each file once. */
const built = new Map<string, ReturnType<typeof buildAsset>>();

/** A clone keeps each file beside the bundle of the command, which does not depend on `extensions/web/browser/`. */
async function keepAsset(entry: string): Promise<string> {
  const build = () => buildAsset(entry);
  if (BUNDLE !== null) return keepBuilt(join(BUNDLE, `${packedName(entry)}.json`), PROJECT, build);
  return (await built.getOrInsertComputed(entry, build)).text;
}

/** The package's `search` and its relatives scan the user's source files, which a browser does not have. */
const withoutSourceScan: Plugin = {
  name: 'without-source-scan',
  setup(build) {
    build.onLoad({ filter: /loader[\\/]sloppy-code\.ts$/ }, () => ({
      contents: 'export function noteSloppyCode() {}',
    }));
  },
};

/** @returns also the files that it was made from. */
export async function buildAsset(
  entry: string,
): Promise<{ readonly text: string; readonly inputs: readonly string[] }> {
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    absWorkingDir: PROJECT,
    entryPoints: [entry],
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    platform: 'browser',
    target: 'es2025',
    jsx: 'automatic',
    legalComments: 'none',
    plugins: [englishOnly, withoutSourceScan],
    // A page that stands alone has its fonts in it.
    loader: { '.woff2': 'dataurl', '.yaml': 'text' },
    define: { 'process.env.NODE_ENV': '"production"' },
    metafile: true,
  });
  return { text: outputFiles[0]?.text ?? '', inputs: Object.keys(metafile.inputs) };
}
