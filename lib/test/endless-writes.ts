/** Replicas differ while a write spreads, so writes under `operations` keep even a correct system from converging. */
import { deadlineWindow } from '../../sim/scenario/deadlines.ts';
import type { Plan } from '../../sim/scenario/plan.ts';
import { replaceExpectations } from '../../sim/scenario/replace-expectations.ts';
import { Simulation } from '../../sim/simulation/simulation.ts';
import { judgesOperations } from '../../sim/tools/deadlines/later-deadline.ts';
import { type Failure, findFailures } from '../../sim/tools/runs/failure.ts';

/**
 * Replays the failing run with fewer operations after its deadline has begun to count.
 * @returns a line that names those without which the property holds; null if it fails anyway.
 */
export function blameEndlessWrites(whole: Plan, failure: Failure): string | null {
  const expectation = whole.expect.find(({ subject }) => subject.name === failure.property);
  if (failure.kind !== 'liveness' || judgesOperations(whole.system, failure)) return null;
  if (expectation === undefined || !('withinUs' in expectation.requirement)) return null;
  const plan = replaceExpectations(whole, [expectation]);
  const endless = plan.workload.filter(({ untilUs }) => untilUs >= plan.durationUs);
  if (endless.length === 0) return null;
  const endUs = deadlineWindow(expectation.requirement, play(plan))?.sinceUs ?? 0;
  const holdsWithout = (names: readonly string[]) => {
    const workload = plan.workload.flatMap((load) => {
      if (!names.includes(load.operation)) return load;
      return load.fromUs < endUs ? { ...load, untilUs: Math.min(load.untilUs, endUs) } : [];
    });
    return findFailures(play({ ...plan, workload })).length === 0;
  };
  let names: readonly string[] = [...new Set(endless.map(({ operation }) => operation))];
  if (!holdsWithout(names)) return null;
  for (const name of names) {
    const others = names.filter((each) => each !== name);
    if (others.length > 0 && holdsWithout(others)) names = others;
  }
  const change = endUs > 0 ? `when ${names.join(' and ')} ended early` : `without ${names.join(' and ')}`;
  return `"${failure.property}" held ${change}. List an operation that changes data under "writes", so that it ends before the deadline.`;
}

function play(plan: Plan): Simulation {
  const run = new Simulation(plan, { gauges: false, reactions: false });
  run.runUntil(plan.durationUs);
  return run;
}
