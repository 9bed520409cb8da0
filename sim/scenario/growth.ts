/** The new processes that a scenario asks for, so that a system with a fixed list of members can leave room. */
import { sumOf } from '../base/collections.ts';
import { MINUTE, SECOND } from '../base/time.ts';
import type { ConfigureSetup } from '../contract/system.ts';
import type { Action, ChurnPlan, FaultRate, TimedAction } from './plan.ts';

interface Entries {
  readonly actions?: readonly (Pick<TimedAction, 'action'> & Partial<TimedAction>)[];
  readonly faultRates?: readonly (Pick<FaultRate, 'action'> & Repetition)[];
  readonly churn?: readonly Partial<ChurnPlan>[];
  readonly durationUs?: number;
}

/** A join that was injected by hand does not count: its replay must begin as the run itself did. */
export function describeGrowth(entries: Entries): Pick<ConfigureSetup, 'joins' | 'sizes'> {
  const { actions = [], faultRates = [], churn = [], durationUs = MINUTE } = entries;
  const planned = actions
    .filter(({ afterEvent = null }) => afterEvent === null)
    .toSorted((a, b) => (a.atUs ?? 0) - (b.atUs ?? 0));
  const joins =
    sumOf(planned, ({ action }) => countJoins(action)) +
    sumOf(faultRates, (rate) => countJoins(rate.action) * countRepeats(rate, durationUs)) +
    sumOf(churn, ({ joinsPerSecond: perSecond = 0, ...window }) => countRepeats({ ...window, perSecond }, durationUs));
  const sizes = [...planned, ...faultRates].flatMap(({ action }) => (action.kind === 'scale' ? action.size : []));
  return { ...(joins > 0 && { joins }), ...(sizes.length > 0 && { sizes }) };
}

const countJoins = (action: Action) => (action.kind === 'join' ? action.count : 0);

type Repetition = Pick<FaultRate, 'perSecond'> & Partial<Pick<FaultRate, 'everyUs' | 'fromUs' | 'untilUs'>>;

/** A Poisson count exceeds its mean by three standard deviations in less than one run of a hundred. */
function countRepeats(repetition: Repetition, durationUs: number): number {
  const { perSecond, everyUs, fromUs = 0, untilUs = durationUs } = repetition;
  const spanUs = Math.max(0, Math.min(untilUs, durationUs) - fromUs);
  if (everyUs !== undefined) return Math.floor(spanUs / everyUs) + 1;
  const mean = (perSecond * spanUs) / SECOND;
  return Math.ceil(mean + 3 * Math.sqrt(mean));
}
