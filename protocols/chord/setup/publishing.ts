/** What the common `publishFile` does here, and what each outcome tells a client. */
import type { Publishing } from '../../../sim/protocol.ts';
import type { ChordTypes } from '../types.ts';

export const publishing: Publishing<ChordTypes> = {
  operation: 'upload',
  arguments: ({ sharesAtJoin }) => ({ add: !sharesAtJoin }),
  read(outcome) {
    if (outcome.kind === 'fetched') return { kind: 'content', isFrom: ({ id }) => id === outcome.file.upload };
    if (outcome.kind === 'noSuchFile') return { kind: 'notFound' };
    return { kind: outcome.kind === 'stored' ? 'stored' : 'error' };
  },
};
