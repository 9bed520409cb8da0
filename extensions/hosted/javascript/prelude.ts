/**
 * The code of `inside/` as one script, which each realm runs first. A bundle of Peerscope has it as
 * a file (`scripts/bundle/build.mjs`). From the sources, esbuild makes it on first use.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PRELUDE_BUILD } from './prelude-build.mjs';

/** In the bundle, this file is part of another one. */
export const isBundled = basename(import.meta.url) !== 'prelude.ts';

let text: string | undefined;

export function readPrelude(): string {
  text ??= withOneChunkReads(
    isBundled ? readFileSync(new URL('./prelude.js', import.meta.url), 'utf8') : buildPrelude(),
  );
  return text;
}

/**
 * In Node 26, `read()` gives the first chunk of bytes, where the package readable-stream joins all
 * chunks unless the stream flows. A private function decides that, so no wrapper can change it.
 */
function withOneChunkReads(prelude: string): string {
  return prelude.replace(
    'if(state.flowing&&state.length)return state.buffer.first().length',
    'if((state.flowing||!state.decoder)&&state.length)return state.buffer.first().length',
  );
}

function buildPrelude(): string {
  const { buildSync } = createRequire(import.meta.url)('esbuild') as typeof import('esbuild');
  const absWorkingDir = fileURLToPath(new URL('../../../', import.meta.url));
  return buildSync({ ...PRELUDE_BUILD, absWorkingDir, write: false }).outputFiles[0].text;
}
