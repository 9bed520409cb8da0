/** What the common `publishFile` does here, and what each outcome tells a client. */
import type { Publishing } from '../../../sim/protocol.ts';
import { isFull } from '../judge/verdicts.ts';
import type { NewsTypes } from '../types.ts';

export const publishing: Publishing<NewsTypes> = {
  operation: 'publish',
  removals: ['deleteNews', 'deleteArea'],
  // A file is an item in the first area, whose text is the file's name. Each version is another item.
  read(outcome, file, world) {
    if (outcome.kind !== 'news') return { kind: outcome.kind === 'published' ? 'stored' : 'error' };
    const items = outcome.news.filter(({ text }) => text === file);
    // A result that `readLimit` has cut says nothing about older items.
    if (items.length === 0) return { kind: isFull(outcome.news, world.config.readLimit) ? 'incomplete' : 'notFound' };
    return {
      kind: 'content',
      isFrom({ publisher, stored }) {
        const told = stored?.outcome;
        // Without an acknowledgement, nobody knows the id of an item.
        return items.some(({ id, author }) =>
          told?.kind === 'published' ? id === told.id : author === world.process(publisher).name,
        );
      },
    };
  },
};
