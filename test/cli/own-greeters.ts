import { join } from 'node:path';

/** The greeters as a user's own systems: threads and other processes know only those that ship. */
export const ownGreeters = {
  'package.json': JSON.stringify({
    peerscope: { systems: join(import.meta.dirname, '../support/systems/greeters.ts') },
  }),
};
