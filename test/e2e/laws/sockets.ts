import { hosted } from '../../../lib/hosted.ts';
import { defineSystem } from '../../../lib/protocol.ts';
import { defineOperations } from '../../support/systems/probe.ts';

/** Like `probe`, with the TCP sockets of hosted code. */
export const sockets = defineSystem({
  name: 'sockets',
  roles: { peer: hosted(new URL('./testdata/socket-node.ts', import.meta.url)) },
  operations: defineOperations('write', 'answer', 'end'),
});
