/**
 * Follows the imports of a user's module with esbuild, without running it. Import this file on
 * demand: a plain run needs no bundler.
 *
 * esbuild resolves a little differently from `hooks.ts`: a folder's `main` comes before its `index.ts`.
 * It may also rename things, which shows in the text of a function and in the message of an error.
 */
import { readFileSync, realpathSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, dirname, isAbsolute } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type BuildFailure, type BuildOptions, build, type Plugin } from 'esbuild';
import { resolveTypeScriptImport } from './paths.ts';

/** Matches what Peerscope itself provides. The groups are the entry of the package, or `zod`. */
const PEERSCOPE_MODULE = /^(?:peerscope(?:\/(.*))?|(zod))$/;

/** Resolves what `hooks.ts` adds to Node: Peerscope's own modules, and the aliases of tsconfig.json. */
const likeHooks: Plugin = {
  name: 'like-hooks',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: PEERSCOPE_MODULE }, ({ path }) => ({ path, namespace: 'provided' }));
    onLoad({ filter: /./, namespace: 'provided' }, ({ path }) => {
      const [, entry = 'index', name = entry] = PEERSCOPE_MODULE.exec(path) ?? [];
      return { contents: `module.exports = $peerscope.modules[${JSON.stringify(name)}];` };
    });
    onResolve({ filter: /^[^.]/ }, ({ path, importer }) => {
      if (isBuiltin(path) || !isAbsolute(importer) || /[\\/]node_modules[\\/]/.test(importer)) return null;
      const url = resolveTypeScriptImport(path, pathToFileURL(importer).href);
      return url === null ? null : { path: realpathSync(fileURLToPath(url)) };
    });
  },
};

/** Statements that pass the exports of the module to `$peerscope.add`. @throws BuildFailure */
export async function bundleModule(entry: string, options: BuildOptions): Promise<string> {
  const contents = `import * as own from ${JSON.stringify(`./${basename(entry)}`)}; $peerscope.add(own);`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: dirname(entry) },
    absWorkingDir: dirname(entry),
    bundle: true,
    // Only this format allows top-level await.
    format: 'esm',
    logLevel: 'silent',
    // Node ignores compiler options, the condition "module", and `sideEffects`.
    tsconfigRaw: {},
    conditions: ['module-sync'],
    ignoreAnnotations: true,
    ...options,
    write: false,
    plugins: [likeHooks, ...(options.plugins ?? [])],
  });
  return outputFiles[0].text;
}

export const isBuildFailure = (error: unknown): error is BuildFailure => error instanceof Error && 'errors' in error;

/** The texts of the module and of all files that it imports in Node, by path, in any order. */
export async function readImportedFiles(entry: string): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>();
  const collect: Plugin = {
    name: 'collect',
    setup({ onLoad }) {
      onLoad({ filter: /\.([cm]?[jt]sx?|json)$/, namespace: 'file' }, ({ path }) => {
        const text = readFileSync(path, 'utf8');
        texts.set(path, text);
        // esbuild would not follow the calls of a `require` that comes from `createRequire`.
        return { contents: text.replace(/\b(const|let|var) require =/, '$1 $require ='), loader: 'default' };
      });
    },
  };
  await bundleModule(entry, { platform: 'node', mainFields: ['main'], plugins: [collect] }).catch((error) => {
    // Node runs more than can be bundled, such as a native addon. esbuild still visits all other files.
    if (!isBuildFailure(error)) throw error;
  });
  return texts;
}
