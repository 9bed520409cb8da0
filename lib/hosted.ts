/**
 * `peerscope/hosted`: runs a module of ordinary code, with its npm packages, as a role of a system.
 * It runs in virtual time, but in no sandbox.
 *
 * @module
 */
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadModule } from '../extensions/hosted/javascript/index.ts';
import { type HostedRole, moduleRole } from '../extensions/hosted/module/role.ts';

export type { Host, HostStorage, HostTypes, RequestError, RequestOptions } from '../extensions/hosted/module/host.ts';
export type { ModuleState } from '../extensions/hosted/module/machine.ts';
export type { SystemTypes, WithKind } from '../extensions/hosted/module/role.ts';

/**
 * A role that runs a module. Each node has its own copy of the module, and of all that it imports.
 *
 * ```ts
 * defineSystem({ name: 'store', roles: { server: hosted(new URL('./server.ts', import.meta.url)) } });
 * ```
 *
 * @param module its URL or absolute path. Its default export is a function that gets a `Host`.
 */
export function hosted(module: URL | string): HostedRole {
  if (typeof module === 'string' && isAbsolute(module)) return moduleRole(loadModule(module));
  if (String(module).startsWith('file:')) return moduleRole(loadModule(fileURLToPath(module)));
  const found = typeof module === 'string' ? `"${module}"` : `a ${typeof module}`;
  throw new TypeError(`hosted: found ${found}, expected the URL of a file: new URL('./node.ts', import.meta.url)`);
}
