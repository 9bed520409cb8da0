/** The user's Go: finds it, and runs its commands. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProgramError } from '../program.ts';

export interface Toolchain {
  /** Go's own `wasm_exec.js`, which must be of the version that builds the program. */
  readonly glue: string;
  /** `GOROOT`. */
  readonly root: string;
  /** 26 for Go 1.26. */
  readonly minor: number;
  readonly isInModule: boolean;
}

/** The environment variables that select a platform. Without any, Go builds for this host. */
export type Target = Readonly<Record<string, string>>;

export const WASM: Target = { GOOS: 'js', GOARCH: 'wasm', CGO_ENABLED: '0' };

const OLDEST_MINOR = 24;

const ADVICE = `Install Go 1.${OLDEST_MINOR} or newer (go.dev/dl), and put \`go\` on the PATH.`;

/**
 * @param folder the program's folder, whose `go.mod` may select another version.
 * @throws ProgramError that says what to install.
 */
export function findToolchain(folder: string): Toolchain {
  const { stdout, error } = runGo(['env', 'GOVERSION', 'GOROOT', 'GOMOD'], folder);
  if (error !== null) throw new ProgramError(`Go does not run in ${folder}:\n${error}`);
  const [version, root, module] = stdout.split(/\r?\n/);
  const minor = Number(/go1\.(\d+)/.exec(version)?.[1]);
  if (!(minor >= OLDEST_MINOR)) throw new ProgramError(`${version || 'This Go'} is too old. ${ADVICE}`);
  const glue = join(root, 'lib/wasm/wasm_exec.js');
  if (!existsSync(glue)) throw new ProgramError(`The Go in ${root} has no wasm_exec.js. ${ADVICE}`);
  return { glue: readFileSync(glue, 'utf8'), root, minor, isInModule: module.endsWith('go.mod') };
}

/** @returns as `error` what Go wrote to stderr, if it failed. */
export function runGo(args: readonly string[], cwd: string, target = WASM): { stdout: string; error: string | null } {
  const env = { ...process.env, ...target };
  const { stdout, stderr, status, signal, error } = spawnSync('go', args, { cwd, env, encoding: 'utf8' });
  if (error !== undefined) throw new ProgramError(`Go was not found. ${ADVICE}`, { cause: error });
  return { stdout, error: status === 0 ? null : stderr.trim() || `go ended with ${signal ?? `status ${status}`}` };
}
