/** Each fault of a run, from its first firing to its end, with its name. `incidents.ts` makes rows of them. */
import { sumOf } from '../base/collections.ts';
import { formatNumber } from '../base/format.ts';
import { BY_CHURN } from '../engine/observer.ts';
import { endsFaults, FAULTS } from '../faults/kinds.ts';
import { type Firing, isEndedByRestart, type Moment } from '../observers/recovery/fault-log.ts';
import { actionDetail, actionLabel } from '../scenario/label.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { textContextOf } from '../steps/text.ts';
import { describeHit } from './faults.ts';

export interface FaultSpan {
  /** Such as `crash n3`. */
  readonly name: string;
  /** True for churn, and for a fault with a rate or a period. */
  readonly repeats: boolean;
  /** Whether it brings something back, as a restart does. */
  readonly isReturn: boolean;
  readonly began: Moment;
  readonly ended: Moment | null;
  /** The time of its last firing; for one that repeats, of its last change. */
  readonly lastUs: number;
  /** Whether it is a pause or a fault of the network or a disk that is in effect, or will repeat. */
  readonly lasts: boolean;
  readonly firings: readonly Firing[];
}

/** In order of time. The end of a timed fault is a span too, since a restart may need a repair of its own. */
export function listFaultSpans(simulation: Simulation): readonly FaultSpan[] {
  const byFault = Map.groupBy(simulation.observers.faultLog.firings, ({ fault }) => fault);
  const spans = [...byFault.values()].map((firings) => toSpan(firings, simulation));
  const returns = spans.flatMap((span) => toReturns(span, simulation));
  return [...spans, ...returns].sort((a, b) => a.began.us - b.began.us);
}

function toSpan(firings: readonly Firing[], simulation: Simulation): FaultSpan {
  const { plan, nowUs } = simulation;
  const [{ fault, kind, began }] = firings;
  const last = firings[firings.length - 1];
  const sources = fault === BY_CHURN ? plan.churn : [plan.faultRates[fault - plan.actions.length] ?? []].flat();
  const repeats = sources.length > 0;
  const times = fault !== BY_CHURN && (repeats || firings.length > 1) ? ` ×${formatNumber(firings.length)}` : '';
  const name = nameFault(fault, simulation) + times;
  const isInEffect = last.ended === null && last.isLasting;
  const span = { name, repeats, isReturn: !repeats && endsFaults(kind), began, firings };
  if (!repeats) return { ...span, ended: last.ended, lastUs: last.began.us, lasts: isInEffect };
  const lasts = isInEffect || sources.some(({ untilUs }) => untilUs > nowUs || untilUs >= plan.durationUs);
  const change = last.ended ?? last.began;
  return { ...span, ended: lasts ? null : change, lastUs: change.us, lasts };
}

function toReturns(span: FaultSpan, simulation: Simulation): readonly FaultSpan[] {
  if (span.repeats) return [];
  return span.firings.flatMap((firing) => {
    const { kind, ended } = firing;
    if (ended === null) return [];
    const name = isEndedByRestart(kind)
      ? `restart ${describeHit(firing, textContextOf(simulation))}`
      : `end of ${span.name}`;
    return {
      name,
      repeats: false,
      isReturn: true,
      began: ended,
      ended: null,
      lastUs: ended.us,
      lasts: false,
      firings: [],
    };
  });
}

/** Without its duration, which has a column, and with the processes that it has drawn. */
function nameFault(fault: number, simulation: Simulation): string {
  if (fault === BY_CHURN) return 'churn';
  const { plan, injections, faults } = simulation;
  const { action } = plan.actions[fault] ?? injections[fault - plan.actions.length - plan.faultRates.length] ?? {};
  if (action === undefined) return faults[fault].label;
  const field = FAULTS[action.kind]?.duration?.field;
  // The duration of a fault of the clock is the size of its jump.
  const label = actionLabel(field === undefined || field === 'byUs' ? action : { ...action, [field]: null });
  const hit = describeHit(faults[fault], textContextOf(simulation));
  return hit === '' || hit === actionDetail(action).target ? label : `${label} (${hit})`;
}

/** `102 joins, 49 leaves, 40 crashes`. */
export function describeChurn({ churn }: Simulation): string {
  const names = { joins: 'join', leaves: 'leave', crashes: 'crash', returns: 'return' } as const;
  const counts = Object.entries(names).flatMap(([plural, singular]) => {
    const count = sumOf(churn, (tally) => tally[plural as keyof typeof names]);
    return count === 0 ? [] : `${formatNumber(count)} ${count === 1 ? singular : plural}`;
  });
  return counts.join(', ');
}
