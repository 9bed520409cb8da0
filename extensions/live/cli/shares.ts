/** `live --share`: real folders of participants. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Shell } from '../../../cli/shell/shell.ts';
import { InputError, invalidOption } from '../../../loader/process/errors.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { isFolder } from '../../../loader/read.ts';
import type { ProcessView } from '../../../sim/contract/world.ts';
import type { LiveNetwork } from '../network.ts';
import { originalOf } from '../originals.ts';
import { SharedFolder } from '../shared-folder.ts';

const SCAN_MS = 500;

/** @throws InputError for a share that cannot work. */
export function openShares(
  shares: readonly string[],
  network: LiveNetwork,
  warn: (process: ProcessView, text: string) => void,
  { env }: Shell,
): readonly SharedFolder[] {
  const { world, plan } = network.simulation;
  const meaning = originalOf(plan.system).folder;
  return shares.map((share) => {
    const [, name, folder] = /^([^=]+)=(.+)$/.exec(share) ?? [];
    if (name === undefined) throw invalidOption('--share', share, 'a participant and a folder, such as X=my-files');
    if (meaning === undefined)
      throw new InputError(`--share: only supernode, chord, superpeer and gossip can share folders`);
    const process = world.named(name);
    if (process?.role !== meaning.role) throw new InputError(`--share: the scenario has no ${meaning.role} "${name}"`);
    if (!isFolder(folder, env)) throw new InputError(`--share: ${folder} is not a folder`);
    return new SharedFolder(resolveUserPath(folder, env), meaning, {
      invoke: (call) => network.settled(process.address).then(() => network.clients.invoke(process, call)),
      getState: () => world.process(process.address).state,
      warn: (text) => warn(process, text),
    });
  });
}

export async function watchShare(folder: SharedFolder, network: LiveNetwork): Promise<void> {
  while (!network.isOver) {
    await folder.synchronize();
    await sleep(SCAN_MS, null, { ref: false });
  }
}
