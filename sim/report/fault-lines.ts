/** The lines about the ends and the repairs of faults, for the report's timeline and both UIs. */
import { BY_CHURN } from '../engine/observer.ts';
import { FAULTS } from '../faults/kinds.ts';
import type { Moment } from '../observers/recovery/fault-log.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { textContextOf } from '../steps/text.ts';
import { describeChurn, type FaultSpan, listFaultSpans } from './fault-spans.ts';
import { describeHit } from './faults.ts';
import type { Incident } from './incidents.ts';

export interface FaultLine {
  /** `began` is only for churn and repeated faults: a timed one has the line of its action. */
  readonly kind: 'began' | 'ended' | 'repaired' | 'unrepaired';
  readonly startUs: number;
  /** The last event before that time. */
  readonly event: number;
  readonly what: string;
}

const ENDINGS: Readonly<Record<string, string>> = {
  heal: 'healed',
  resume: 'resumed',
  restart: 'restarted',
  restartHost: 'restarted',
};

export function listFaultLines(simulation: Simulation, incidents: readonly Incident[]): readonly FaultLine[] {
  const spans = listFaultSpans(simulation);
  const lines = [
    ...spans.flatMap((span) => (span.repeats ? describeRepeating(span, simulation) : describeEnd(span, simulation))),
    ...listRepairs(incidents, simulation),
  ];
  return lines.sort((a, b) => a.startUs - b.startUs);
}

const toLine = (kind: FaultLine['kind'], { us, event }: Moment, what: string) => ({ kind, startUs: us, event, what });

function describeRepeating({ name, began, ended, firings }: FaultSpan, simulation: Simulation): readonly FaultLine[] {
  const counts = firings[0].fault === BY_CHURN ? ` (${describeChurn(simulation)})` : '';
  const start = toLine('began', began, `began: ${name}${counts}`);
  return ended === null ? [start] : [start, toLine('ended', ended, `ended: ${name}`)];
}

/** An aimed crash has one firing for each victim. */
function describeEnd({ name, firings }: FaultSpan, simulation: Simulation): readonly FaultLine[] {
  return firings.flatMap((firing) => {
    if (firing.ended === null || firing.isEndedByAction) return [];
    const { endedBy = '' } = FAULTS[firing.kind] ?? {};
    const subject = endedBy === 'heal' || endedBy === '' ? name : describeHit(firing, textContextOf(simulation));
    return toLine('ended', firing.ended, `${ENDINGS[endedBy] ?? 'ended'}: ${subject}`);
  });
}

/** A fault within churn may have the same repair as the churn. */
function listRepairs(incidents: readonly Incident[], { nowUs, events }: Simulation): readonly FaultLine[] {
  const damaged = incidents.filter(({ repair }) => repair === 'done' || repair === 'open');
  return [...Map.groupBy(damaged, ({ repairedUs }) => repairedUs)].map(([us, [{ state, repairedEvent }]]) => {
    const detail = state ? `: ${state}` : '';
    return us === null
      ? toLine('unrepaired', { us: nowUs, event: events }, `not repaired${detail}`)
      : toLine('repaired', { us, event: repairedEvent ?? events }, `repaired${detail}`);
  });
}
