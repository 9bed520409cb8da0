import { Simulation } from '../../sim/engine/simulation.ts';
import { BY_TIME, type Cue } from '../../sim/recording/recorder.ts';
import type { Plan } from '../../sim/scenario/plan.ts';
import type { Minimized } from '../../sim/tools/shrink/minimize.ts';

/** The violation and its causes, for a UI that cannot check the property. */
export function bookmarkViolation(plan: Plan, { failure, conditions }: Minimized): Cue {
  const { property, message, text, kind, event, us } = failure;
  const note = [`${message.split('\n')[0]}. Expected: ${text}.`, ...conditions].join('\n\n');
  const remark = { title: `Violated: ${property}`, note };
  return kind === 'safety' ? { event, us, remark } : { event: BY_TIME, us: lastFalseUs(plan, property), remark };
}

/** A property that has missed its deadline may be true at the end. */
function lastFalseUs(plan: Plan, property: string): number {
  const run = new Simulation(plan, { gauges: false });
  run.run();
  const monitor = run.watches.find(({ name }) => name === property);
  return monitor?.holds ? monitor.sinceUs - 1 : run.nowUs;
}
