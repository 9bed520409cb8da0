/**
 * Actions that suppress a loss or a scenario event. `why` uses them to show a run without one of
 * its causes.
 */
import { z } from 'zod';
import { defineFault } from './fault.ts';

export const deliver = defineFault({
  schema: z
    .int()
    .min(1)
    .transform((loss) => ({ loss }))
    .describe('Lets a packet arrive that chance would lose: 3 is the third such packet of the run.'),
  label: ({ loss }) => `deliver lost packet ${loss}`,
  entry: ({ loss }) => loss,
  inject: ({ loss }, run) => Number(run.suppress('deliver', loss) || run.noChange('that packet was lost before')),
});

export const skip = defineFault({
  schema: z
    .int()
    .min(0)
    .transform((sequence) => ({ sequence }))
    .describe('Leaves out the fault, join or question whose event has this sequence number.'),
  label: ({ sequence }) => `skip event ${sequence}`,
  entry: ({ sequence }) => sequence,
  inject: ({ sequence }, run) => Number(run.suppress('skip', sequence) || run.noChange('that event is over')),
});
