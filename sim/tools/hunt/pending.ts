/**
 * A variation may pass only because an operation is still pending at its end. If playing that out shows a
 * violation, the variation runs again with a cool-down. So the failure is an event of its scenario, which
 * `shrink`, `why` and a recording can show.
 */

import { findRevealingCoolDown } from '../../report/expectations/pending-results.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { planFromRaw } from '../runs/run.ts';
import { addCoolDown, runPatiently } from './patience.ts';

export const runWithPending: typeof runPatiently = (base, plan, draw, options, checksResults) => {
  let coolDownUs = null as number | null;
  const inspect = (simulation: Simulation) => {
    options.inspect?.(simulation);
    coolDownUs = findRevealingCoolDown(simulation);
  };
  const first = runPatiently(base, plan, draw, { ...options, inspect }, checksResults);
  if (first.failures.length > 0 || coolDownUs === null) return first;
  const revealing = { coolDownUs };
  const cooled = addCoolDown(draw(), revealing);
  const { observer: _observer, inspect: _inspect, ...limits } = options;
  const second = runPatiently(base, planFromRaw(cooled, options.systems), () => cooled, limits, checksResults);
  return { ...second, failures: second.failures.map((failure) => ({ ...failure, ...revealing })) };
};
