/**
 * `new`: writes a project from `docs/examples`, for a protocol, a course, a study, a library or a lab.
 *
 * The project has its own copy of Peerscope in `vendor/`, so it installs on any machine. A version
 * number would not do: the name `peerscope` on the npm registry is not ours.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writeAll } from '../../loader/disk/write.mjs';
import { describeError, InputError } from '../../loader/process/errors.ts';
import { isClone, PROJECT } from '../../loader/process/installation.ts';
import { npmName, resolveUserPath } from '../../loader/process/user.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { shellQuote } from '../../sim/base/escape.ts';
import type { NewOptions } from '../commands/tools.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { newScenario } from './new-scenario.ts';
import { pack } from './pack.ts';
import { chooseTemplate, type Template } from './purpose.ts';

/** Contents by relative path. */
type Files = Readonly<Record<string, string | Uint8Array>>;

/** Each example is a folder in it, except for these files. */
const EXAMPLES = join(PROJECT, 'docs/examples');
const PING = ['README.md', 'ping.ts', 'ping.yaml', 'ping.test.ts'];

/** From the new project. */
const DOCS = 'node_modules/peerscope/build/docs';

/** A project with code gets these packages, in the versions that Peerscope is tested with. */
const TOOLS = ['@types/node', 'typescript', 'vitest'] as const;

const TSCONFIG = {
  compilerOptions: {
    target: 'es2025',
    module: 'nodenext',
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    skipLibCheck: true,
    types: ['node'],
  },
};

const GITIGNORE = `node_modules/
# What commands and tests write.
/out/
/public/
/results/
__failures__/
`;

export async function newProject(named: string, options: NewOptions, shell: Shell): Promise<ExitCode> {
  if (options.starter !== undefined) return newScenario(named, options.starter, shell);
  const folder = resolveUserPath(named, shell.env);
  try {
    if (existsSync(folder) && !statSync(folder).isDirectory()) throw new InputError(`${named}: it is not a folder`);
    if (existsSync(folder) && readdirSync(folder).length > 0)
      throw new InputError(`${named}: this folder is not empty`);
    const template = await chooseTemplate(options, shell);
    if (isClone) shell.err.write('Packing Peerscope for the project. The first time, this can take a minute.\n');
    const files = Object.entries(createFiles(basename(folder), template));
    // Half a project would block the next attempt.
    writeAll(files.map(([name, content]) => ({ file: join(folder, name), content, replaces: null })));
    const npm = npmName(shell.env);
    const { contents, firstScript = 'start' } = template;
    shell.out.write(
      `${named} has ${contents}. Next:\n  cd ${shellQuote(named)}\n  ${npm} install\n  ${npm} ${firstScript}\n`,
    );
    return EXIT.ok;
  } catch (error) {
    throw error instanceof InputError ? error : new InputError(`${named}: ${describeError(error)}`);
  }
}

function createFiles(name: string, template: Template): Files {
  const tarball = pack();
  const path = `vendor/${tarball.name}`;
  return {
    ...readExample(template.example),
    '.gitignore': GITIGNORE,
    'package.json': jsonText(createManifest(name, template, path)),
    ...(template.systems === null ? {} : { 'tsconfig.json': jsonText(TSCONFIG) }),
    [path]: tarball.content,
  };
}

function readExample(example: string): Files {
  const folder = example === 'ping' ? EXAMPLES : join(EXAMPLES, example);
  const names = example === 'ping' ? PING : readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const read = (name: string) => {
    const text = readFileSync(join(folder, name), 'utf8');
    if (name !== 'README.md') return text;
    return text.replace(/\]\((\.\.\/)+/g, `](${DOCS}/`);
  };
  const files = names.filter((name) => statSync(join(folder, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, read(name)]));
}

const jsonText = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

function createManifest(name: string, { scripts, systems }: Template, tarball: string) {
  const tools = Object.fromEntries(TOOLS.map((tool) => [tool, `^${packageJson.devDependencies[tool]}`]));
  return {
    name: name.toLowerCase().replace(/[^a-z0-9-]+/g, '-'),
    private: true,
    type: 'module',
    engines: packageJson.engines,
    scripts,
    ...(systems === null ? {} : { peerscope: { systems } }),
    devDependencies: { peerscope: `file:${tarball}`, ...(systems === null ? {} : tools) },
  };
}
