/** The Chord workload: its speed by the number of nodes, its memory, and runs of a million nodes and more. */
import { SECOND } from '../sim/index.ts';
import { asCount, asGiB, asKiB, asSeconds, type Benchmark, compareWithTargets } from './benchmark.ts';
import { CHORD_DURATION_US, chordRun } from './chord.ts';
import { measureAgainstBare, peakBytes, reachableBytes, threadUs } from './measure.ts';

/** By default V8 takes a quarter or half of the machine's memory, and at most 4 GiB. */
const heapFlag = (gib: number): string => `--max-old-space-size=${Math.round(gib * 1024)}`;

/** Messages per second over heap operations per second. @param sliceUs virtual time of one round. */
function speedRow(nodes: number, sliceUs: number, threshold?: number): Benchmark {
  return {
    name: `Chord, ${asCount(nodes)} nodes`,
    run() {
      const simulation = chordRun(nodes);
      // Warms up the compiler, and lets the periodic maintenance run once.
      simulation.runUntil((nodes > 10_000 ? 30 : 200) * SECOND);
      const slice = () => {
        const before = simulation.counters.sent;
        simulation.runUntil(simulation.nowUs + sliceUs);
        return simulation.counters.sent - before;
      };
      return measureAgainstBare(5, 'messages', slice, threshold);
    },
  };
}

export const speedRows: readonly Benchmark[] = [
  speedRow(1_000, 150 * SECOND),
  speedRow(10_000, 80 * SECOND, 0.045),
  speedRow(100_000, 8 * SECOND),
  { ...speedRow(1_000_000, 2 * SECOND), onRequest: true, flags: [heapFlag(8)] },
];

const messagesRow: Benchmark = {
  name: 'Chord, 1,000 nodes, messages in 1,000 s',
  run() {
    const simulation = chordRun(1_000);
    simulation.runUntil(CHORD_DURATION_US);
    const { sent } = simulation.counters;
    const reached = Math.abs(sent / 748_000 - 1) < 0.03;
    return {
      value: asCount(sent),
      threshold: '748,000',
      reached,
      details: 'within 3 %: the load is the one that others run',
    };
  },
};

const memoryRow: Benchmark = {
  name: 'Chord, 100,000 nodes, memory a node',
  run() {
    const before = reachableBytes();
    const simulation = chordRun(100_000);
    // By then every node has looked up a key and stabilized, and has timers and messages under way.
    simulation.runUntil(20 * SECOND);
    const bytes = (reachableBytes() - before) / 100_000;
    // This use of the run keeps it from being collected before it is measured.
    if (simulation.events === 0) throw new Error('nothing happened');
    return compareWithTargets(
      bytes,
      { better: 'less', threshold: 6 * 1024, goal: 3 * 1024, format: asKiB },
      'all in, history included',
    );
  },
};

/**
 * The peak memory and the time of a large run.
 * @param heapGiB the goal minus buffers and program. The collector would fill a larger heap.
 */
function largeRow(name: string, nodes: number, seconds: number, goalGiB: number, heapGiB: number): Benchmark {
  return {
    name: `Chord, ${name} nodes, ${seconds} s`,
    onRequest: true,
    flags: [heapFlag(heapGiB)],
    run() {
      const started = threadUs();
      const simulation = chordRun(nodes);
      const startUs = threadUs() - started;
      simulation.runUntil(seconds * SECOND);
      const runUs = threadUs() - started - startUs;
      const { sent } = simulation.counters;
      const details = `start ${asSeconds(startUs / 1e6)}, run ${asSeconds(runUs / 1e6)}, ${asCount(sent)} messages, ${Math.round((runUs * 1000) / sent)} ns each`;
      return compareWithTargets(peakBytes(), { better: 'less', goal: goalGiB * 1024 ** 3, format: asGiB }, details);
    },
  };
}

export const chordRows: readonly Benchmark[] = [
  ...speedRows,
  messagesRow,
  memoryRow,
  largeRow('a million', 1_000_000, 100, 4, 3.2),
  largeRow('four million', 4_000_000, 10, 16, 14),
];
