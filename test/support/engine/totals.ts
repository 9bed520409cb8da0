import { concatValues } from '../../../sim/engine/measure/columns.ts';
import type { ProtocolTypes, Simulation } from '../../../sim/index.ts';

/** All that a report or a screen can read of a run at this moment, as a copy. */
export function totalsOf<P extends ProtocolTypes>(run: Simulation<P>): unknown {
  const { world, counters, series, ended } = run;
  const { sent, duplicated, delivered, dropped, droppedBy, retransmitted, bytes } = counters;
  const { world: _, countEnded: __, ...summary } = run.summary();
  return {
    clock: [run.nowUs, run.events, run.finished, run.nextEventUs, run.pendingEvents, run.fingerprint],
    messages: [sent, duplicated, delivered, dropped, { ...droppedBy }, retransmitted, bytes, world.inFlight()],
    processes: Array.from({ length: world.size }, (_, address) => {
      const { name, role, host, status, incarnation, state, boot, startedAtUs, stoppedAtUs } = world.process(address);
      const waiting = [run.timersOf(address), run.requestsOf(address), world.reachable(0, address)];
      return [name, role, host, status, incarnation, state, boot, startedAtUs, stoppedAtUs, ...waiting];
    }),
    operations: [run.history, { ...run.skipped }, run.unserved, ended.firstBadUs, ended.corrected, run.judged],
    columns: [ended.latencies, ended.warmUp, ended.measures].map(({ all }) =>
      all.map((column) => [column.operation, column.name, ...concatValues([column])]),
    ),
    tallies: [...run.faults, ...run.churn].map((tally) => ({ ...tally })),
    watches: [...run.watches],
    series: [[...series.timesUs], ...[...series.values].map(([name, values]) => [name, ...values])],
    rest: [run.shortTimeouts, run.injections, run.breakdown?.message, summary],
  };
}
