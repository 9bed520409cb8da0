import { z } from 'zod';
import { formatDuration } from '../base/time.ts';
import { refuse } from '../scenario/errors/expectation.ts';
import { durationText } from '../scenario/language/quantities.ts';
import { settings, zSignedDuration } from '../scenario/language/units.ts';
import { selectorEntry, selectorText } from '../scenario/selector.ts';
import { type ActiveFault, defineFault } from './fault.ts';
import { FOR, forText, nodes, processDuration, withoutDefaults } from './parts.ts';

/** Also for the sum of overlapping drifts, so that a clock never stops. */
const MAX_DRIFT_PPM = 500_000;

const clock = settings({
  nodes,
  by: zSignedDuration.optional().describe('The clock jumps by this duration.'),
  drift: z
    .number()
    .min(-MAX_DRIFT_PPM)
    .max(MAX_DRIFT_PPM)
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
  duration: FOR,
  inject: ({ who, forUs }, run) => run.eachHost(who, (process) => run.start(process, forUs)),
  lasting: {
    on: 'host',
    apply(active, process, control, nowUs) {
      const { offsetUs, driftPpm } = combineSkews(active, nowUs);
      control.setClock(process, offsetUs, 1 + driftPpm / 1e6);
      return true;
    },
  },
});

interface Skew {
  readonly offsetUs: number;
  readonly driftPpm: number;
}

/** The error of a clock now: the sum of all jumps, and of what it has drifted since each began. */
function combineSkews(active: readonly ActiveFault<Skew>[], nowUs: number): Skew {
  let offsetUs = 0;
  let driftPpm = 0;
  let sumPpm = 0;
  for (const [index, { args, sinceUs }] of active.entries()) {
    sumPpm += args.driftPpm;
    driftPpm = Math.max(-MAX_DRIFT_PPM, Math.min(sumPpm, MAX_DRIFT_PPM));
    const untilNextUs = (active[index + 1]?.sinceUs ?? nowUs) - sinceUs;
    offsetUs += args.offsetUs + (untilNextUs * driftPpm) / 1e6;
  }
  return { offsetUs, driftPpm };
}
