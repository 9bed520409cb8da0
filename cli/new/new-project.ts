/** `new`: writes a project from `docs/examples`, for a protocol of one's own. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { NewOptions } from '../commands/tools.ts';
import { InputError, reasonOf } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { isClone, PROJECT } from '../shell/modules.ts';
import type { Shell } from '../shell/shell.ts';
import { fromUser } from '../shell/user.ts';
import { pack } from './pack.ts';

/** Each example has `<name>.ts` with its system, and `<name>.yaml`. */
const FOLDER = join(PROJECT, 'docs/examples');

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

export function newProject(named: string, { example }: NewOptions, { out, err, env }: Shell): ExitCode {
  const folder = fromUser(named, env);
  try {
    mkdirSync(folder, { recursive: true });
    if (readdirSync(folder).length > 0) throw new InputError(`${named}: this folder has files already`);
    const write = (file: string, text: string) => writeFileSync(join(folder, file), text);
    if (example === 'ping') {
      for (const file of ['ping.ts', 'ping.yaml', 'ping.test.ts']) cpSync(join(FOLDER, file), join(folder, file));
      write('README.md', readFileSync(join(FOLDER, 'README.md'), 'utf8').replaceAll('](../', `](${DOCS}/`));
    } else cpSync(join(FOLDER, example), folder, { recursive: true });
    if (isClone) err.write('Packs this Peerscope for the project: this takes some seconds.\n');
    write('package.json', jsonText(manifestFor(basename(folder), example, sourceFor(folder))));
    write('tsconfig.json', jsonText(TYPES));
  } catch (error) {
    throw error instanceof InputError ? error : new InputError(`${named}: ${reasonOf(error)}`);
  }
  out.write(`${named} has a protocol, a scenario and a test. Next:\n  cd ${named}\n  npm install\n  npm start\n`);
  return EXIT.ok;
}

const jsonText = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

function manifestFor(name: string, example: string, source: string) {
  return {
    name: name.toLowerCase().replace(/[^a-z0-9-]+/g, '-'),
    private: true,
    type: 'module',
    scripts: { start: `peerscope run ${example}.yaml`, test: 'vitest run' },
    peerscope: { systems: `${example}.ts` },
    devDependencies: { peerscope: source, vitest: VITEST },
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
