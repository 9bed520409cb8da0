/** The simulator and the systems as they were in an earlier commit. */
import { execFileSync } from 'node:child_process';
import { posix } from 'node:path';
import { type BuildFailure, build, type Plugin } from 'esbuild';
import { InputError, invalidOption } from '../../loader/process/errors.ts';
import { importExternal } from '../../loader/process/import-external.ts';
import { PROJECT } from '../../loader/process/installation.ts';
import type { Simulation, System } from '../../sim/index.ts';
import type { reportOf } from '../../sim/report/report.ts';
import type { formatProblems, loadScenario } from '../../sim/scenario/load.ts';

/** What a comparison needs of the other version. */
export interface Revision {
  readonly systems: ReadonlyMap<string, System>;
  readonly Simulation: typeof Simulation;
  readonly loadScenario: typeof loadScenario;
  readonly formatProblems: typeof formatProblems;
  readonly reportOf: typeof reportOf;
}

const ENTRY = `
export { systems } from './protocols/registry.ts';
export { Simulation } from './sim/index.ts';
export { formatProblems, loadScenario } from './sim/scenario/load.ts';
export { reportOf } from './sim/report/report.ts';
`;

/**
 * Bundles the files of a commit straight from git, so that there is nothing to clean up. Packages
 * come from this version. @throws InputError if there is no such commit, or it does not build.
 */
export async function loadRevision(revision: string, repository = PROJECT): Promise<Revision> {
  const files = readSources(resolveCommit(revision, repository), repository);
  const { outputFiles } = await build({
    absWorkingDir: PROJECT,
    stdin: { contents: ENTRY, resolveDir: PROJECT },
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'silent',
    plugins: [fromGit(files)],
    // Packages in CommonJS load Node's modules with `require`.
    banner: {
      js: `import { createRequire } from 'node:module'; const require = createRequire(${JSON.stringify(PROJECT)});`,
    },
    // Otherwise the stack trace of an exception has the whole bundle in it.
    footer: { js: `//# sourceURL=${encodeURI(revision)}` },
  }).catch((error: BuildFailure) => {
    throw new InputError(`--against ${revision}: this version does not build\n${formatBuildErrors(error)}`);
  });
  const code = Buffer.from(outputFiles[0].contents).toString('base64');
  return importExternal(`data:text/javascript;base64,${code}`);
}

function formatBuildErrors({ errors }: BuildFailure): string {
  const lines = errors.map(({ text, location }) =>
    location === null ? `  ${text}` : `  ${location.file.replace('git:', '')}:${location.line}: ${text}`,
  );
  return lines.slice(0, MAX_PROBLEMS).join('\n');
}

const MAX_PROBLEMS = 5;

function fromGit(files: ReadonlyMap<string, string>): Plugin {
  return {
    name: 'from-git',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^\.\.?\// }, ({ path, importer, namespace }) => {
        if (namespace !== 'git' && importer !== '<stdin>') return undefined;
        const folder = namespace === 'git' ? posix.dirname(importer) : '';
        return { path: posix.join(folder, path), namespace: 'git' };
      });
      onLoad({ filter: /./, namespace: 'git' }, ({ path }) => {
        const contents = files.get(path);
        if (contents === undefined) return { errors: [{ text: `there is no file ${path}` }] };
        return { contents, loader: path.endsWith('.json') ? 'json' : 'ts', resolveDir: PROJECT };
      });
    },
  };
}

// --- Git ---

function resolveCommit(revision: string, repository: string): string {
  try {
    return git(repository, ['rev-parse', '--verify', '--end-of-options', `${revision}^{commit}`])
      .toString()
      .trim();
  } catch (error) {
    const { code, stderr } = error as { code?: string; stderr?: Buffer };
    if (code === 'ENOENT') throw new InputError('--against needs git, which is not installed');
    if (/not a git repository/.test(String(stderr)))
      throw new InputError(`--against needs earlier versions, but ${repository} is not a git repository`);
    throw invalidOption('--against', revision, 'a commit, such as HEAD~1 or main');
  }
}

/** The texts of the sources, by their paths. */
function readSources(commit: string, repository: string): ReadonlyMap<string, string> {
  const names = git(repository, ['ls-tree', '-rz', '--name-only', commit, 'sim', 'protocols', 'package.json']);
  const paths = names.toString().split('\0').slice(0, -1);
  const blobs = git(repository, ['cat-file', '--batch'], paths.map((path) => `${commit}:./${path}\n`).join(''));
  let at = 0;
  // Each text follows a line that ends with its length.
  const next = () => {
    const begin = blobs.indexOf('\n', at) + 1;
    const end = begin + Number(blobs.toString('latin1', at, begin).split(' ').at(-1));
    at = end + 1;
    return blobs.toString('utf8', begin, end);
  };
  return new Map(paths.map((path) => [path, next()]));
}

function git(repository: string, args: readonly string[], input = ''): Buffer {
  return execFileSync('git', args, { cwd: repository, input, maxBuffer: 1 << 28, stdio: 'pipe' });
}
