/** How the user has started Peerscope: from which folder, and with which words. */
import { resolve } from 'node:path';
import { shellQuote } from '../../sim/base/escape.ts';
import { isClone } from './installation.ts';
import { portableRelative } from './paths.ts';

/** Environment variables. */
export type Env = Readonly<Record<string, string | undefined>>;

/** Whether it was `npm run sim` or `npm start`, here or in a user's project. */
export function isStartedByNpm({ npm_lifecycle_event: script }: Env): boolean {
  return script === 'sim' || script === 'start';
}

/** Whether npm runs a script of another project, with paths that the script has. */
export function isInProject({ npm_package_name: name = 'peerscope' }: Env): boolean {
  return name !== 'peerscope';
}

/** Resolves a path from the user's folder. npm and `./peerscope` change to the project's folder first. */
export function resolveUserPath(path: string, env: Env): string {
  const isMoved = env.PEERSCOPE_COMMAND !== undefined || (isStartedByNpm(env) && !isInProject(env));
  return resolve((isMoved ? env.INIT_CWD : undefined) ?? '.', path);
}

export const isWindows = (env: Env): boolean => env.OS === 'Windows_NT';

/** For `npm`, PowerShell would start `npm.ps1`, which loses the `--` in npm 10. */
export const npmName = (env: Env): string => (isWindows(env) ? 'npm.cmd' : 'npm');

/**
 * What each message that proposes a command begins it with: `npm run sim --` or `./peerscope` in a clone,
 * `peerscope` or `npx peerscope` with the npm package.
 */
export function commandName(env: Env): string {
  const { PEERSCOPE_COMMAND: command, npm_lifecycle_event: script } = env;
  if (!isClone) return script === undefined ? 'peerscope' : 'npx peerscope';
  if (command === undefined) return `${npmName(env)} run sim --`;
  // PowerShell does not run a quoted path, so `.\peerscope` stays bare.
  return /^[\p{L}\w:./\\-]+$/u.test(command) ? command : shellQuote(command);
}

/** The path of a file for a message, from the folder in which the user has typed the command. */
export function formatUserPath(path: string, env: Env = process.env): string {
  return portableRelative(resolveUserPath('.', env), path);
}
