import { hosted } from 'peerscope/hosted';
import { defineSystem, settings } from 'peerscope/protocol';

export const ledger = defineSystem({
  name: 'ledger',
  roles: { n: hosted(new URL('./ledger.ts', import.meta.url)) },
  operations: { add: { description: 'Add 1 at each node.', arguments: settings({}), make: () => ({ kind: 'add' }) } },
});
