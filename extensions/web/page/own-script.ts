/**
 * The user's own systems as a script for the worker of the web UI (`../browser/worker/own-systems.ts`).
 * Imports of Peerscope get the modules that the worker has.
 */
import { isBuiltin } from 'node:module';
import { dirname, resolve } from 'node:path';
import { parse } from 'acorn';
import type { Message } from 'esbuild';
import { InputError } from '../../../loader/process/errors.ts';
import { formatUserPath } from '../../../loader/process/user.ts';
import { bundleModule, isBuildFailure } from '../../../loader/typescript/bundler.ts';

/**
 * @param entry the absolute path of the module that exports the systems.
 * @throws InputError if they import what a browser cannot have.
 */
export async function bundleOwnSystems(entry: string, env = process.env): Promise<string> {
  try {
    // Not minified: errors quote names, and `i<script.length` could not stand in an HTML file.
    const code = await bundleModule(entry, {
      platform: 'browser',
      mainFields: ['browser', 'main', 'module'],
      keepNames: true,
      // In one script, a top-level `using` would last until the last module has run.
      supported: { using: false },
      // A script has no `import.meta`, and an HTML file must not tell the user's paths.
      define: {
        'import.meta': JSON.stringify({ url: 'file:///', dirname: '/' }),
        'process.env.NODE_ENV': JSON.stringify(env.NODE_ENV) ?? 'undefined',
        'process.env': '$peerscopeEnv',
      },
    });
    refuseEnvironment(code, entry, env);
    return wrapAsInNode(omitOuterFolders(code));
  } catch (error) {
    if (!isBuildFailure(error)) throw error;
    const lines = error.errors.slice(0, MAX_ERRORS).map((message) => formatBuildError(message, entry));
    throw new InputError(`${lines.join('\n')}\n${HINT}`);
  }
}

const MAX_ERRORS = 5;
const HINT = '  hint: the dashboard and the commands without HTML output work for it';

/** A variable may be a secret, so an HTML file has none but `NODE_ENV`. */
function refuseEnvironment(code: string, entry: string, env: NodeJS.ProcessEnv): void {
  const reads = code.matchAll(/\$peerscopeEnv(?:\??\.|\[")(\w+)|\{([^{}]*)\} = \$peerscopeEnv/g);
  const name = [...reads].flatMap(([, one, many]) => one ?? many.split(/\W+/)).find((each) => Object.hasOwn(env, each));
  if (name === undefined) return;
  const reason = `it reads the environment variable ${name}, which is set here, but not in a browser`;
  throw new InputError(`${formatUserPath(entry)}: the web UI cannot run this system: ${reason}\n${HINT}`);
}

/** esbuild names each module by its path, and that of a linked package leads through the user's folders. */
function omitOuterFolders(code: string): string {
  return code.replace(/^(\/\/ (?:\(disabled\):)?| {2}(?:async )?"(?=.*"\(.*\) \{$))\.\.\/.*\//gm, '$1');
}

/**
 * ES modules are strict, and CommonJS is not. esbuild puts its helpers and the wrapped modules of
 * CommonJS first, so strict mode begins after them.
 */
function wrapAsInNode(code: string): string {
  const { body } = parse(code, { ecmaVersion: 'latest', allowAwaitOutsideFunction: true });
  const isWrapper = (text: string) => /^var \S+ = (?:\/\*.*?\*\/ )?__(?:commonJS|esm)\(/.test(text);
  const end = body.findLast(({ start, end }) => isWrapper(code.slice(start, end)))?.end ?? 0;
  // In Node, the default import is always `module.exports`. esbuild follows that only for some importers.
  const interop = /^var __toESM = /m.test(code.slice(0, end))
    ? '__toESM = ((toESM) => (module) => toESM(module, 1))(__toESM);'
    : '';
  const strict = `await (async () => {'use strict';\n${code.slice(end)}})();`;
  return `$peerscope.load(async () => {const $peerscopeEnv = {};\n${code.slice(0, end)}\n${interop}\n${strict}});`;
}

function formatBuildError({ text, location }: Message, entry: string): string {
  const { file = entry, line = 1, column = 0, length = 0, lineText = '' } = location ?? {};
  const quoted = lineText.slice(column + 1, column + length - 1);
  const isAddon = text.includes('".node" files');
  const reason =
    isAddon || isBuiltin(quoted)
      ? `it imports ${isAddon ? 'the native addon ' : ''}${quoted}, which only Node has`
      : text;
  const path = formatUserPath(resolve(dirname(entry), file));
  return `${path}:${line}:${column + 1}: the web UI cannot run this system: ${reason}`;
}
