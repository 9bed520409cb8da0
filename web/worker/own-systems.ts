/** The worker of the page, for a script with the user's own systems after it: `cli/page/own-script.ts`. */
import * as zod from 'zod';
import * as index from '../../lib/index.ts';
import * as protocol from '../../lib/protocol.ts';
import * as known from '../../lib/systems.ts';
import { systems, systemsIn } from '../../protocols/registry.ts';
import './main.ts';

const add = (own: object) => {
  for (const system of systemsIn(own)) (systems as Map<string, unknown>).set(system.name, system);
};
Object.assign(globalThis, { $peerscope: { modules: { index, protocol, systems: known, zod }, add } });
