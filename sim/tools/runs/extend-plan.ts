/** The plan of a longer run, as if the user had raised `duration`. */
import type { ChurnPlan, FaultRate, Plan } from '../../scenario/plan.ts';
import { planRegularTimes } from '../../scenario/planning/actions.ts';

/** The same run up to its old end. The workload, churn and repeated faults that lasted until then go on. */
export function extendPlan(plan: Plan, durationUs: number): Plan {
  const lasting = listLastingFaults(plan);
  const extendRate = (rate: FaultRate): FaultRate => {
    const { everyUs, fromUs } = rate;
    if (everyUs === undefined) return { ...rate, untilUs: durationUs };
    return { ...rate, ...planRegularTimes(everyUs, fromUs, durationUs) };
  };
  return {
    ...plan,
    durationUs,
    workload: plan.workload.map((load) => (load.untilUs < plan.durationUs ? load : { ...load, untilUs: durationUs })),
    churn: plan.churn.map((churn) => (lasting.includes(churn) ? { ...churn, untilUs: durationUs } : churn)),
    faultRates: plan.faultRates.map((rate) => (lasting.includes(rate) ? extendRate(rate) : rate)),
  };
}

/** The churn and repeated faults that last until the end. A trace cannot go on, since its open sessions end there. */
export function listLastingFaults({ churn, faultRates, durationUs }: Plan): readonly (ChurnPlan | FaultRate)[] {
  return [
    ...churn.filter(({ trace, untilUs }) => trace === null && untilUs >= durationUs),
    ...faultRates.filter(({ untilUs, windowEndUs = untilUs }) => windowEndUs >= durationUs),
  ];
}
