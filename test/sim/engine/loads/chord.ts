/**
 * The Chord workload by which simulators are compared. The ring is ideal at the start. Each node
 * looks up a uniform key every 10 s, recursively. Links take 50 ms and lose nothing.
 */
import { chord } from '../../../../protocols/chord/index.ts';
import { type Plan, planOf, SECOND, Simulation } from '../../../../sim/index.ts';

/** The workload's own length. */
const CHORD_DURATION_US = 1_000 * SECOND;

/** Like other simulators, it reads no gauges. Like the command, it keeps few records of operations. */
export function chordRun(nodes: number): Simulation {
  const plan = planOf(chord, {
    variant: 'paper',
    nodes,
    durationUs: CHORD_DURATION_US,
    settings: {
      idBits: 24,
      successors: 1,
      replicas: 1,
      stabilize: '20s',
      fixFingers: '120s',
      checkPredecessor: '120s',
      repair: 'off',
      routing: 'recursive',
      answerFrom: 'predecessor',
      paths: false,
    },
    network: {
      latency: { kind: 'constant', us: 50_000 },
      requests: { transport: 'udp', rtoUs: SECOND, retries: 0 },
    },
    workload: [{ operation: 'lookup', arrivals: { kind: 'every', us: 10 * SECOND }, perNode: true }],
    sampleUs: CHORD_DURATION_US,
  });
  return new Simulation(plan as unknown as Plan, { keepFirst: 0 });
}
