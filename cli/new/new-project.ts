/** `new`: writes a project from `docs/examples`, for a protocol, a course or a study. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { NewOptions } from '../commands/tools.ts';
import { describeError, InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { isClone, PROJECT } from '../shell/modules.ts';
import type { Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';
import { pack } from './pack.ts';
import { type Template, templateFor } from './purpose.ts';

/** Each example is a folder in it, except for these files. */
const FOLDER = join(PROJECT, 'docs/examples');
const PING = ['README.md', 'ping.ts', 'ping.yaml', 'ping.test.ts'];

/** Version 5 cannot report a failed test on Node 20. */
const VITEST = '^4.1.12';

/** From the new project. */
const DOCS = 'node_modules/peerscope/build/docs';

const TYPES = {
  compilerOptions: {
    target: 'es2023',
    module: 'nodenext',
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  },
};

export async function newProject(named: string, options: NewOptions, shell: Shell): Promise<ExitCode> {
  const folder = resolveUserPath(named, shell.env);
  try {
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() && readdirSync(folder).length > 0)
      throw new InputError(`${named}: this folder has files already`);
    const template = await templateFor(options, shell);
    mkdirSync(folder, { recursive: true });
    copyExample(template.example, folder);
    if (isClone) shell.err.write('Packs this Peerscope for the project: this takes some seconds.\n');
    writeFileSync(join(folder, 'package.json'), jsonText(manifestFor(basename(folder), template, sourceFor(folder))));
    if (template.systems !== null) writeFileSync(join(folder, 'tsconfig.json'), jsonText(TYPES));
    shell.out.write(`${named} has ${template.contents}. Next:\n  cd ${named}\n  npm install\n  npm start\n`);
    return EXIT.ok;
  } catch (error) {
    throw error instanceof InputError ? error : new InputError(`${named}: ${describeError(error)}`);
  }
}

function copyExample(example: string, folder: string): void {
  if (example === 'ping') for (const file of PING) cpSync(join(FOLDER, file), join(folder, file));
  else cpSync(join(FOLDER, example), folder, { recursive: true });
  const readme = join(folder, 'README.md');
  if (existsSync(readme)) writeFileSync(readme, readFileSync(readme, 'utf8').replace(/\]\((\.\.\/)+/g, `](${DOCS}/`));
}

const jsonText = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

function manifestFor(name: string, { scripts, systems }: Template, source: string) {
  return {
    name: name.toLowerCase().replace(/[^a-z0-9-]+/g, '-'),
    private: true,
    type: 'module',
    scripts,
    ...(systems === null ? {} : { peerscope: { systems } }),
    devDependencies: { peerscope: source, ...(systems === null ? {} : { vitest: VITEST }) },
  };
}

/**
 * Where the project gets this very Peerscope: the file or the address that it was installed from, or a
 * new file. A link to a clone would not do, because Node looks for Vitest from where a file really is.
 */
function sourceFor(project: string): string {
  if (isClone) return `file:${pack(join(PROJECT, 'dist'))}`;
  const lock = resolve(PROJECT, '../../.package-lock.json');
  // A global install does not say where it came from.
  if (!existsSync(lock)) return `file:${basename(pack(project))}`;
  const { resolved = '', version } = JSON.parse(readFileSync(lock, 'utf8')).packages['node_modules/peerscope'] ?? {};
  if (resolved.startsWith('file:')) return `file:${resolve(lock, '../..', resolved.slice(5))}`;
  // A registry has its files in folders named `-`, or npm left the address out.
  return resolved === '' || resolved.includes('/-/') ? version : resolved;
}
