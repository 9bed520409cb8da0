/** What the common `publishFile` does here, and what each outcome tells a client. */
import type { Publishing } from '../../../sim/protocol.ts';
import type { GossipTypes } from '../types.ts';

export const publishing: Publishing<GossipTypes> = {
  operation: 'addFile',
  removals: ['removeFile'],
  read(outcome) {
    if (outcome.kind === 'holders') return { kind: 'holders', holders: outcome.holders.map(({ origin }) => origin) };
    return { kind: outcome.kind === 'folder' ? 'stored' : 'error' };
  },
};
