/** Finds the Python that runs a program. */
import { spawnSync } from 'node:child_process';
import { basename, resolve } from 'node:path';
import { ProgramError } from '../program.ts';

export interface Interpreter {
  /** The real executable, behind any shim of pyenv or asdf. */
  readonly path: string;
  /** Such as `3.12`. */
  readonly version: string;
}

const OLDEST_MINOR = 9;

const ADVICE =
  `Install Python 3.${OLDEST_MINOR} or newer (python.org, or the package python3 of your system), ` +
  'or name one in PEERSCOPE_PYTHON.';

/** Python 2 understands it too. */
const DESCRIBE = 'import sys; print("%d %d %s" % (sys.version_info[0], sys.version_info[1], sys.executable))';

/** A shim takes longer to start than a whole run. */
const found = new Map<string, Interpreter>();

/**
 * `PEERSCOPE_PYTHON`, or else the first that is new enough of the program's `#!` line, `python3`
 * and `python`.
 *
 * @param folder the program's folder, where a version manager looks for its settings.
 * @throws ProgramError that says what to install.
 */
export function findInterpreter(shebang: readonly string[], folder: string): Interpreter {
  if (process.platform === 'win32') throw new ProgramError('Python programs need Linux or macOS. On Windows, use WSL.');
  const named = shebang.filter((word) => /^python[\d.]*$/.test(basename(word)));
  const chosen = process.env.PEERSCOPE_PYTHON;
  const commands = chosen
    ? [chosen.includes('/') ? resolveSetting(chosen) : chosen]
    : [...new Set([...named, 'python3', 'python'])];
  const key = JSON.stringify([commands, folder, process.env.PATH]);
  return found.getOrInsertComputed(key, () => findFirst(commands, folder));
}

/** A path in an environment variable. npm and `./peerscope` leave the user's folder, and name it in `INIT_CWD`. */
export function resolveSetting(path: string): string {
  return resolve(process.env.INIT_CWD ?? '.', path);
}

function findFirst(commands: readonly string[], cwd: string): Interpreter {
  let problem: string | null = null;
  for (const command of commands) {
    const { stdout } = spawnSync(command, ['-c', DESCRIBE], {
      cwd,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const [, major, minor, path] = /^(\d+) (\d+) (.+)$/m.exec(stdout ?? '') ?? [];
    if (major === '3' && Number(minor) >= OLDEST_MINOR) return { path, version: `${major}.${minor}` };
    if (path !== undefined) problem ??= `${command} is Python ${major}.${minor}, which is too old.`;
  }
  throw new ProgramError(`${problem ?? `Python was not found (tried ${commands.join(', ')}).`} ${ADVICE}`);
}
