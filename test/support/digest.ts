import type { ScheduledEvent } from '../../sim/engine/event-queue.ts';
import type { ProtocolTypes, Simulation } from '../../sim/index.ts';

/**
 * Everything that can be seen of a run, as one plain value: two runs are at the same moment if and only if their digests are equal.
 * It goes beyond what decides the future: counters, histories, series and the truth of properties through time are in it too.
 */
export function digest<P extends ProtocolTypes>(simulation: Simulation<P>): Record<string, unknown> {
  const { world, counters, series } = simulation;
  const checkpoint = simulation.snapshot();
  const addresses = Array.from({ length: world.size }, (_, address) => address);
  const { sent, duplicated, delivered, dropped, droppedBy, retransmitted, bytes } = counters;
  return {
    clock: [simulation.nowUs, simulation.events, simulation.finished, simulation.nextEventUs, simulation.pendingEvents],
    fingerprint: simulation.fingerprint,
    counters: { sent, duplicated, delivered, dropped, droppedBy: { ...droppedBy }, retransmitted, bytes },
    sentByKind: counters.sentByKind(),
    processes: addresses.map((address) => {
      const { name, role, host, status, incarnation, state, boot, startedAtUs } = world.process(address);
      const waiting = { timers: simulation.timersOf(address), requests: simulation.requestsOf(address) };
      return { name, role, host, status, incarnation, state, boot, startedAtUs, ...waiting };
    }),
    streams: [checkpoint.streams, checkpoint.members.processes.map(({ state }) => state.stream)],
    reachable: addresses.map((from) => addresses.map((to) => (world.reachable(from, to) ? 1 : 0)).join('')),
    events: pendingEvents(checkpoint.queue),
    inFlight: world.inFlight(),
    history: simulation.history.slice(),
    pending: world.pending(),
    skipped: { ...simulation.skipped },
    judged: simulation.judged,
    watches: simulation.watches.slice(),
    faults: simulation.faults.map((tally) => ({ ...tally })),
    lastDisturbanceUs: simulation.lastDisturbanceUs,
    injections: simulation.injections.map(({ action, label, afterEvent }) => ({ action, label, afterEvent })),
    series: [series.timesUs.slice(), [...series.values].map(([name, values]) => [name, values.map(String)])],
    summary: { ...simulation.summary(), world: null, countEnded: null },
  };
}

/** All that is to come, in order. */
function pendingEvents(events: readonly ScheduledEvent[]): unknown[] {
  return events
    .toSorted((a, b) => (a.isBefore(b) ? -1 : 1))
    .map(({ timeUs, sequence, kind, target, peer, extra, cause, bornUs, payload }) => {
      return [timeUs, sequence, kind, target, peer, extra, cause, bornUs, payload];
    });
}
