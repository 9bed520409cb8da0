import { z } from 'zod';
import { formatDuration } from '../base/time.ts';
import { refuse } from '../scenario/expectation.ts';
import { durationText } from '../scenario/quantities.ts';
import { selectorEntry, selectorText } from '../scenario/selector.ts';
import { settings, zSignedDuration } from '../scenario/units.ts';
import { defineFault } from './fault.ts';
import { forText, nodes, processDuration, withoutDefaults } from './parts.ts';

const clock = settings({
  nodes,
  by: zSignedDuration.optional().describe('The clock jumps by this duration.'),
  drift: z
    .number()
    .min(-500_000)
    .max(500_000)
    .optional()
    .describe('The clock runs fast (positive) or slow, in microseconds per second (parts per million).'),
  for: processDuration,
});

export const skew = defineFault({
  schema: clock
    .transform(({ nodes: who, by, drift, for: forUs }, ctx) => {
      if ((by ?? drift) === undefined) refuse(ctx, 'by (a duration) or drift (parts per million)');
      return { who, offsetUs: by ?? 0, driftPpm: drift ?? 0, forUs };
    })
    .meta({ id: 'skew', description: 'Clocks show a wrong time, or run fast or slow.' }),
  label({ who, offsetUs, driftPpm, forUs }) {
    const offset = offsetUs === 0 ? [] : [`by ${formatDuration(offsetUs)}`];
    const drift = driftPpm === 0 ? [] : [`drifting ${driftPpm}ppm`];
    return `skew ${[selectorText(who), ...offset, ...drift].join(' ')}${forText(forUs)}`;
  },
  entry: ({ who, offsetUs, driftPpm, forUs }) => ({
    nodes: selectorEntry(who),
    ...withoutDefaults({ by: durationText(offsetUs), drift: driftPpm, for: forUs && durationText(forUs) }),
  }),
  inject: ({ who, offsetUs, driftPpm, forUs }, run) =>
    run.eachHost(
      who,
      (process) => {
        run.control.setClock(process, offsetUs, 1 + driftPpm / 1e6);
        return true;
      },
      forUs,
    ),
  end(process, control) {
    control.setClock(process, 0, 1);
    return true;
  },
});
