/**
 * The entry of a worker that also runs the user's own systems. `cli/page/own-script.ts` appends a
 * script that registers them through `$peerscope`.
 */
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
