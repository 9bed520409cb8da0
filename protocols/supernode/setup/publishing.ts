/** What the common `publishFile` does here, and what each outcome tells a client. */
import type { Publishing } from '../../../sim/protocol.ts';
import { findLocation } from '../judge/ground-truth.ts';
import type { SupernodeTypes } from '../types.ts';

export const publishing: Publishing<SupernodeTypes> = {
  operation: 'addResource',
  arguments: () => ({ replace: true }),
  removals: ['removeResource'],
  read(outcome, _file, world) {
    if (outcome.kind === 'found')
      return { kind: 'holders', holders: [findLocation(outcome.location, world)?.address ?? -1] };
    if (outcome.kind === 'notFound') return { kind: 'notFound' };
    return { kind: outcome.kind === 'added' ? 'stored' : 'error' };
  },
};
