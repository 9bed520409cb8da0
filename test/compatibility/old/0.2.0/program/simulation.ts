/** Uses `Simulation` as a program of its own would, and prints what it finds: a name and JSON in each line. */
import { type Plan, planOf, Simulation } from 'peerscope';
import { SECOND } from 'peerscope/protocol';
import { type LampTypes, lamp } from './lamp.ts';

const show = (name: string, ...values: unknown[]) => console.log(name, JSON.stringify(values));

const crash = {
  kind: 'crash',
  who: [{ kind: 'name', name: 'peer-2' }],
  restartAfterUs: 3 * SECOND,
  guard: false,
} as const;

const plan: Plan<LampTypes> = planOf(lamp, {
  settings: { period: '4s' },
  nodes: 5,
  seed: 7,
  durationUs: 30 * SECOND,
  network: { latency: { kind: 'uniform', lowUs: 200_000, highUs: 900_000 }, loss: 0.1 },
  workload: [{ operation: 'look', arrivals: { kind: 'rate', perSecond: 4 } }],
  churn: [{ joinsPerSecond: 0.1, leavesPerSecond: 0.1 }],
  actions: [{ atUs: 6 * SECOND, action: crash }],
  expect: [
    {
      text: 'all see the same: sometimes',
      place: null,
      subject: { kind: 'property', name: 'all see the same' },
      requirement: { kind: 'sometimes' },
    },
  ],
  sampleUs: 5 * SECOND,
  measureFromUs: 2 * SECOND,
});

const seen: string[] = [];
const run = new Simulation(plan, { observer: { event: ({ kind }) => void seen.push(kind) }, keepFirst: 1000 });
const where = () => [run.nowUs, run.events, run.fingerprint, run.finished];

show('begin', ...where(), run.pendingEvents, run.nextEventUs, run.timersOf(0), run.requestsOf(0));
show('step', run.step(), ...where());
show('runUntil', run.runUntil(8 * SECOND), run.runUntil(20 * SECOND, 10), ...where());
show('flight', run.countInFlight(), run.world.inFlight().length, run.lastDisturbanceUs);

const checkpoint = run.snapshot();
run.runUntil(12 * SECOND);
show('ahead', ...where());
run.restore(checkpoint);
show('back', ...where());
const { label, struck, changed } = run.inject(
  { kind: 'crash', who: [{ kind: 'name', name: 'peer-1' }], restartAfterUs: null, guard: false },
  'by hand',
);
show('inject', label, struck, changed, run.injections.length);

run.run();
show('end', ...where(), run.breakdown, run.step(), [...new Set(seen)].sort());
show(
  'world',
  Array.from({ length: run.world.size }, (_, address) => run.world.process(address)).map(
    ({ name, role, host, status, incarnation, state }) => ({ name, role, host, status, incarnation, state }),
  ),
);
show('history', run.history.length, run.history.slice(0, 3), run.skipped, run.judged);
const lengths = ({ all }: typeof run.ended.latencies) =>
  all.map(({ operation, name, length }) => [operation, name, length]);
show('ended', lengths(run.ended.latencies), lengths(run.ended.warmUp), run.ended.firstBadUs);
show(
  'watches',
  run.watches.map(({ name, holds, sinceUs, everHeld, firstViolation, trueIntervals }) => ({
    name,
    holds,
    sinceUs,
    everHeld,
    first: firstViolation?.violation,
    trueIntervals,
  })),
);
const { sent, delivered, dropped, droppedBy, inFlight } = run.counters;
show('counters', { sent, delivered, dropped, droppedBy, inFlight, byKind: run.counters.sentByKind() });
const { countEnded, measuredFromUs, sentByKind, holdsSinceUs, processUpUs } = run.summary();
show('summary', countEnded('look'), countEnded('look', 'wrong'), {
  measuredFromUs,
  sentByKind,
  holdsSinceUs,
  processUpUs,
});
show('series', run.series.periodUs, run.series.timesUs, Object.fromEntries(run.series.values));
show('faults', run.faults, run.churn);
