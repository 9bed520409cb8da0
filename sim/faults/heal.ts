import { z } from 'zod';
import { expecting } from '../scenario/errors/expectation.ts';
import { defineFault } from './fault.ts';

export const heal = defineFault({
  schema: z
    .union([z.literal('all'), z.literal(true), z.null()], expecting('all'))
    .transform(() => ({}))
    .meta({ id: 'heal', description: 'Ends every partition, isolation and degradation: `heal: all`.' }),
  label: () => 'heal',
  entry: () => 'all',
  inject: (_, run) => run.heal() || Number(run.noChange('there was no partition, isolation or degradation')),
});
