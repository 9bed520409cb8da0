import { z } from 'zod';
import { defineFault } from './fault.ts';

export const lose = defineFault({
  schema: z
    .int()
    .min(0)
    .transform((sequence) => ({ sequence }))
    .describe('Loses the message in flight whose arrival event has this sequence number.'),
  label: ({ sequence }) => `lose message ${sequence}`,
  entry: ({ sequence }) => sequence,
  inject: ({ sequence }, run) => Number(run.lose(sequence) || run.noChange('that message is not in flight')),
});
