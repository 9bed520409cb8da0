/** The starter files in `scenarios/start/`: for each built-in system, and for all five together, a short scenario to copy and edit. */
import { existsSync } from 'node:fs';
import { shippedScenarioPath } from './find.ts';
import { commandName, type Env, resolveUserPath } from './process/user.ts';

/** By system: what its starter shows, for a row of the menu. */
export const STARTERS = {
  supernode: 'Nodes find files although a supernode crashes',
  chord: 'A ring repairs itself after a crash',
  superpeer: 'Peers fail over to another superpeer',
  news: 'Users read and publish although a service crashes',
  gossip: 'A new file spreads although a peer crashes',
};

export const ALL_STARTERS = { ...STARTERS, five: 'Five systems meet the same fault' };

export type StarterName = keyof typeof ALL_STARTERS;

const isStarterName = (name: string): name is StarterName => Object.hasOwn(STARTERS, name);

export const starterPath = (system: StarterName, env: Env) => shippedScenarioPath(`start/${system}.yaml`, env);

/** The first of `my-chord.yaml`, `my-chord-2.yaml`, … that does not exist. */
export function findFreeName(system: StarterName, env: Env): string {
  for (let number = 1; ; number++) {
    const file = `my-${system}${number === 1 ? '' : `-${number}`}.yaml`;
    if (!existsSync(resolveUserPath(file, env))) return file;
  }
}

/** For a scenario with several errors. Null if its system has no starter. */
export function offerStarter(text: string, env: Env): string | null {
  const [, system = ''] = /^system: *["']?(\w+)/m.exec(text) ?? [];
  if (!isStarterName(system)) return null;
  const command = `${commandName(env)} new ${findFreeName(system, env)} --starter ${system}`;
  return `${starterPath(system, env)} is a short, valid scenario with the usual keys. To copy it:\n  ${command}`;
}
