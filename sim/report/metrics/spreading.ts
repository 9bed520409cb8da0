/**
 * Plays out the updates that still spread at the end of a run, for the metrics with a `pendingShare`. The
 * fast updates end first, so a value without the others would flatter the system. The values are those
 * of a longer run with a window that ends where this run does.
 */
import type { AwaitedCondition } from '../../engine/look-ahead.ts';
import { measuredTime } from '../../scenario/measured.ts';
import type { TimeWindow } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { rememberFor } from '../expectations/remember.ts';
import type { MeasuredWindow } from './pending.ts';
import { type PlayedOut, playOut } from './play-out.ts';
import { type RunStatistics, valuesReport } from './statistics.ts';

/** A check reads all updates, so it is made only this often in a time as long as the run. */
const CHECKS_PER_RUN = 20;

/** Whether the metric rests on updates. Their pending share does not: it describes the end of the run. */
export function followsUpdates({ system }: Simulation['plan'], name: string): boolean {
  return (system.metrics[name]?.pendingShare ?? name) !== name;
}

/** The statistics with the later values of all metrics that have a `pendingShare`; null if no update is worth waiting for. */
export function playOutUpdates({ simulation, statistics, window }: MeasuredWindow): PlayedOut<RunStatistics> | null {
  if (!simulation.finished || simulation.contractViolation !== null) return null;
  const { fromUs, untilUs } = window ?? measuredTime(simulation.plan);
  const time = { fromUs, untilUs: Math.min(untilUs, simulation.nowUs + 1) };
  const played = rememberFor(simulation, `updates ${fromUs} ${untilUs}`, () => playOutValues(simulation, time));
  if (played?.value === undefined) return played;
  const later = new Set(played.value.map(({ name }) => name));
  const values = [...statistics.values.filter(({ name }) => !later.has(name)), ...played.value];
  return { coolDownUs: played.coolDownUs, value: { ...statistics, values } };
}

/** The statistics for a tool that shows a number without the share of spreading updates beside it. */
export function settleUpdates(measured: MeasuredWindow): RunStatistics {
  return playOutUpdates(measured)?.value ?? measured.statistics;
}

function playOutValues(simulation: Simulation, time: TimeWindow) {
  const { system } = simulation.plan;
  const awaited = time.fromUs < time.untilUs ? listAwaitedUpdates(simulation, time) : [];
  if (awaited.length === 0) return null;
  return playOut(simulation, awaited, () => {
    const all = Object.entries(system.summary?.(simulation.summary(time)) ?? {});
    const summary = Object.fromEntries(all.filter(([name]) => system.metrics[name]?.pendingShare !== undefined));
    return valuesReport(simulation, time, { summary, gauges: {}, counts: {}, perNode: {} });
  });
}

/** Unless the system says when its updates are overdue, they get as much time again as the run had. */
function listAwaitedUpdates(simulation: Simulation, time: TimeWindow): readonly AwaitedCondition[] {
  const { plan, nowUs: endUs } = simulation;
  const shares = Object.entries(plan.system.metrics).filter(([name, { pendingShare }]) => pendingShare === name);
  return shares.flatMap(([name, { awaitedUntilUs }]) => {
    const findDeadlineUs = () => {
      const run = simulation.summary(time);
      return awaitedUntilUs?.(run) ?? (plan.system.summary?.(run)[name] ? 2 * endUs : 0);
    };
    const untilUs = Math.ceil(findDeadlineUs());
    const everyUs = Math.max(1, Math.ceil(endUs / CHECKS_PER_RUN));
    return untilUs > endUs ? { untilUs, everyUs, holds: () => findDeadlineUs() <= simulation.nowUs } : [];
  });
}
