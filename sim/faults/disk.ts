import { z } from 'zod';
import { formatDuration } from '../base/time.ts';
import { refuse } from '../scenario/errors/expectation.ts';
import { durationText } from '../scenario/language/quantities.ts';
import { settings, zPeriod } from '../scenario/language/units.ts';
import { selectorText } from '../scenario/selector.ts';
import { combineDiskFaults } from './disk-model.ts';
import { defineFault } from './fault.ts';
import { FOR, forText, nodeFaultEntry, nodes, processDuration } from './parts.ts';

const entry = settings({
  nodes,
  writes: z
    .enum(['lost', 'torn', 'refused'])
    .optional()
    .describe('lost: confirmed, but not written. torn: only half is written. refused: the disk is full.'),
  latency: zPeriod.optional().describe('Each write takes this long, and the process waits.'),
  for: processDuration,
});

const WRITES = { lost: 'loses writes', torn: 'tears writes', refused: 'is full' };

export const disk = defineFault({
  schema: entry
    .transform(({ nodes: who, writes, latency, for: forUs }, ctx) => {
      if ((writes ?? latency) === undefined) refuse(ctx, 'writes (lost, torn or refused) or latency (a duration)');
      return { who, writes: writes ?? null, latencyUs: latency ?? null, forUs };
    })
    .meta({ id: 'disk', description: 'What processes save is lost, torn, refused or slow.' }),
  label({ who, writes, latencyUs, forUs }) {
    const wrong = writes === null ? [] : [WRITES[writes]];
    const slow = latencyUs === null ? [] : [`takes ${formatDuration(latencyUs)}`];
    return `disk of ${selectorText(who)} ${[...wrong, ...slow].join(' and ')}${forText(forUs)}`;
  },
  entry: ({ who, writes, latencyUs, forUs }) =>
    nodeFaultEntry(who, { writes, latency: latencyUs && durationText(latencyUs), for: forUs && durationText(forUs) }),
  duration: FOR,
  inject: ({ who, forUs }, run) => run.eachProcess(who, (process) => run.start(process, forUs)),
  lasting: {
    on: 'process',
    apply(active, process, control) {
      control.setDisk(process, combineDiskFaults(active.map(({ args }) => args)));
      return true;
    },
  },
});
