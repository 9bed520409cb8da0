import { resolve } from 'node:path';
import type { Shell } from './shell.ts';

/** Whether it was `npm run sim` or `npm start`, here or in a user's project. */
export function isStartedByNpm({ npm_lifecycle_event: script }: Shell['env']): boolean {
  return script === 'sim' || script === 'start';
}

/** Whether npm runs a script of another project, with paths that the script has. */
export function isInProject({ npm_package_name: name = 'peerscope' }: Shell['env']): boolean {
  return name !== 'peerscope';
}

/** Resolves a path from the user's folder. npm and `./peerscope` change to the project's folder first. */
export function fromUser(path: string, env: Shell['env']): string {
  const isMoved = env.PEERSCOPE_COMMAND !== undefined || (isStartedByNpm(env) && !isInProject(env));
  return resolve((isMoved ? env.INIT_CWD : undefined) ?? '.', path);
}
