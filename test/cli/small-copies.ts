import { mkdtempSync, readdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import type { NewOptions } from '../../cli/commands/tools.ts';
import { PROJECT } from '../../loader/process/installation.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';

type Parts = typeof import('../../cli/new/new-project.ts') &
  typeof import('../../loader/process/user.ts') &
  typeof import('../../cli/shell/modules.ts') &
  typeof import('../../loader/process/installation.ts') &
  typeof import('../../cli/cores/code-hash.ts') &
  typeof import('../../loader/typescript/hooks.ts') &
  typeof import('../../loader/typescript/peerscope-modules.ts');

const MODULES = [
  'cli/new/new-project',
  'loader/process/installation',
  'loader/process/user',
  'cli/shell/modules',
  'cli/cores/code-hash',
  'loader/typescript/peerscope-modules',
  'loader/typescript/hooks',
];

const EXAMPLES = {
  'README.md': '[one](../a.md) [two](../../b.md) [own](ping.ts)',
  'ping.ts': '',
  'ping.yaml': '',
  'ping.test.ts': '',
  'kademlia/kademlia.ts': '',
  'course/deep/lookup.yaml': '',
  'study/study.yaml': '',
};
export const MANIFEST = { name: 'peerscope', version: '9.0.0', files: ['build'] };
const FOR_A_CLONE = { scripts: { test: 'none' }, devDependencies: {}, workspaces: [], allowScripts: {} };

/** @param more further modules for the bundle. @returns the folder of all copies, and what makes one. */
export function prepareCopies(more: readonly string[] = []) {
  const [{ text: bundle }] = buildSync({
    stdin: {
      contents: [...MODULES, ...more].map((name) => `export * from './${name}.ts';`).join(''),
      resolveDir: PROJECT,
    },
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    packages: 'external',
  }).outputFiles;

  const root = realpathSync(temporaryFolder());
  symlinkSync(join(PROJECT, 'node_modules'), join(root, 'node_modules'));

  /** @param files others, from the folder of the package. */
  async function copy(kind: 'clone' | 'package', files: Readonly<Record<string, string | Uint8Array>> = {}) {
    const user = mkdtempSync(join(root, 'user-'));
    const home = join(user, 'modules/peerscope');
    const project = kind === 'clone' ? home : join(home, 'build');
    writeFiles(join(project, 'docs/examples'), EXAMPLES);
    writeFiles(project, { 'code/cli/main.mjs': bundle });
    writeFiles(home, {
      'package.json': JSON.stringify({ ...MANIFEST, ...FOR_A_CLONE }),
      'README.md': '',
      'CHANGELOG.md': '',
      LICENSE: '',
      ...(kind === 'clone' && {
        'scripts/sim.mjs': '',
        'scripts/package.mjs': "import { mkdirSync } from 'node:fs';\nmkdirSync(process.argv[2]);",
      }),
      ...files,
    });
    const parts: Parts = await import(join(project, 'code/cli/main.mjs'));
    const create = async (name: string, options: NewOptions = {}) => {
      const made = await withShell((shell) => parts.newProject(name, options, shell), { env: { INIT_CWD: user } });
      const textOf = (file: string) => readFileSync(join(user, name, file), 'utf8');
      const names = readdirSync(join(user, name), { recursive: true }).sort();
      return { ...made, textOf, names, manifest: JSON.parse(textOf('package.json')) };
    };
    return { ...parts, user, home, project, create };
  }

  return { root, copy };
}
