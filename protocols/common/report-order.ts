/**
 * Reports list a system's metrics in the order of its table. So do the schema of scenarios and the
 * results of studies. This lets a few metrics have another position in reports only.
 */
import type { ProtocolTypes, System } from '../../sim/protocol.ts';

/** For a metric: those that reports list right after it. */
export type ReportOrder = Readonly<Record<string, readonly string[]>>;

type Values = Readonly<Record<string, number>>;

export function withReportOrder<P extends ProtocolTypes, J, Settings, View>(
  order: ReportOrder,
  system: System<P, J, Settings, View>,
): System<P, J, Settings, View> {
  const { gauges, summary } = system;
  return {
    ...system,
    ...(gauges && { gauges: (world, judgeState) => reorder(gauges(world, judgeState), order) }),
    ...(summary && { summary: (run) => reorder(summary(run), order) }),
  };
}

/** It runs for each sample of the gauges, so it makes no list for each name. */
function reorder(values: Values, order: ReportOrder): Values {
  const followers = (name: string) => (name in values ? order[name].filter((next) => next in values) : []);
  const moved = Object.keys(order).flatMap(followers);
  if (moved.length === 0) return values;
  const ordered: Record<string, number> = {};
  for (const name in values) {
    if (moved.includes(name)) continue;
    ordered[name] = values[name];
    if (name in order) for (const next of followers(name)) ordered[next] = values[next];
  }
  return ordered;
}
