/**
 * The user's own systems as a script for the page's engine (`web/worker/own-systems.ts`). Imports
 * of Peerscope get what the engine has.
 */
import { isBuiltin } from 'node:module';
import { dirname, relative, resolve } from 'node:path';
import type { Message } from 'esbuild';
import { InputError } from '../process/errors.ts';
import { bundleModule, isBuildFailure } from '../typescript/bundler.ts';

/**
 * @param entry the absolute path of the module that exports the systems.
 * @throws InputError if they import what a browser cannot have.
 */
export async function bundleOwnSystems(entry: string): Promise<string> {
  try {
    // Not minified: errors quote names, and `i<script.length` could not stand in an HTML file.
    const code = await bundleModule(entry, {
      platform: 'browser',
      mainFields: ['browser', 'main', 'module'],
      keepNames: true,
      // A script has no `import.meta`, and an HTML file must not tell the user's paths.
      define: { 'import.meta': JSON.stringify({ url: 'file:///', dirname: '/' }) },
    });
    return `$peerscope.load(async () => {'use strict';\n${code}});`;
  } catch (error) {
    if (!isBuildFailure(error)) throw error;
    const lines = error.errors.slice(0, MAX_ERRORS).map((message) => formatBuildError(message, entry));
    throw new InputError(`${lines.join('\n')}\n  hint: the dashboard and the commands without HTML output work for it`);
  }
}

const MAX_ERRORS = 5;

function formatBuildError({ text, location }: Message, entry: string): string {
  const { file = entry, line = 1, column = 0, length = 0, lineText = '' } = location ?? {};
  const quoted = lineText.slice(column + 1, column + length - 1);
  const reason = isBuiltin(quoted) ? `it imports ${quoted}, which only Node has` : text;
  const path = relative('.', resolve(dirname(entry), file));
  return `${path}:${line}:${column + 1}: the web UI cannot run this system: ${reason}`;
}
