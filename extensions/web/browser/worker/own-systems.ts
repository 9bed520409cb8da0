/**
 * The entry of a worker that also runs the user's own systems. `extensions/web/page/own-script.ts` appends a
 * script that registers them through `$peerscope`.
 */
import * as zod from 'zod';
import * as index from '../../../../lib/index.ts';
import * as protocol from '../../../../lib/protocol.ts';
import * as known from '../../../../lib/systems.ts';
import { systems, systemsIn } from '../../../../protocols/registry.ts';
import { moduleRole } from '../../../hosted/module/role.ts';
import { missingProgram } from '../../../hosted/program.ts';
import { maelstromSystems } from '../../../maelstrom/systems.ts';
import { load } from './main.ts';

/** `peerscope/hosted` for a browser, which can only play the recorded outputs of a module. */
const hosted = {
  hosted(module: URL | string) {
    const name = String(module).replace(/^.*[\\/]/, '');
    return moduleRole(missingProgram(name, `A browser cannot run ${name}. Use the command line for another run.`));
  },
};

const add = (own: object) => {
  for (const system of systemsIn(own)) (systems as Map<string, unknown>).set(system.name, system);
};
const addMaelstrom = () =>
  add(
    maelstromSystems(
      missingProgram('the program', 'A browser cannot run the program. Use the command line for another run.'),
    ),
  );
const modules = { index, protocol, systems: known, hosted, zod };
Object.assign(globalThis, { $peerscope: { modules, load, add, addMaelstrom } });
