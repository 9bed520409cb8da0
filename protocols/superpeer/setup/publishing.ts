/** What the common `publishFile` does here, and what each outcome tells a client. */
import type { Publishing } from '../../../sim/protocol.ts';
import type { SuperpeerTypes } from '../types.ts';

export const publishing: Publishing<SuperpeerTypes> = {
  operation: 'addResource',
  arguments: () => ({ replace: true }),
  copies: ['upload', 'download'],
  removals: ['removeResource', 'changeResource'],
  read(outcome) {
    if (outcome.kind === 'found') return { kind: 'holders', holders: [outcome.peer] };
    if (outcome.kind === 'notFound') return { kind: outcome.incomplete ? 'incomplete' : 'notFound' };
    return { kind: outcome.kind === 'indexed' ? 'stored' : 'error' };
  },
};
