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

function reorder(values: Values, order: ReportOrder): Values {
  const moved = Object.keys(order).flatMap((name) => (name in values ? order[name] : []));
  if (!moved.some((name) => name in values)) return values;
  const names = Object.keys(values);
  const ordered = names.flatMap((name) => (moved.includes(name) ? [] : [name, ...(order[name] ?? [])]));
  return Object.fromEntries(ordered.filter((name) => name in values).map((name) => [name, values[name]]));
}
