/**
 * The code of `inside/` as one script, which each realm runs first. A bundle of Peerscope has it as
 * a file (`scripts/bundle/build.mjs`). From the sources, esbuild makes it on first use.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describePrelude } from './prelude-build.mjs';

/** In the bundle, this file is part of another one. */
export const isBundled = basename(import.meta.url) !== 'prelude.ts';

let text: string | undefined;

export function readPrelude(): string {
  text ??= isBundled ? readFileSync(new URL('./prelude.js', import.meta.url), 'utf8') : buildPrelude();
  return text;
}

function buildPrelude(): string {
  const { buildSync } = createRequire(import.meta.url)('esbuild') as typeof import('esbuild');
  const absWorkingDir = fileURLToPath(new URL('../../../', import.meta.url));
  return buildSync({ ...describePrelude(), absWorkingDir, write: false }).outputFiles[0].text;
}
