/** Clocks and memory gauges. Times are processor time, so other processes do not count. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { bareHeapLoop } from './bare-heap.ts';
import { asMillions, asRatio, compareWithTargets, type Outcome } from './benchmark.ts';

/** Pending events in the bare loop, with which every rate is compared. */
export const BARE_PENDING = 10_000;
const BARE_STEPS = 1_000_000;

/** Processor time of the whole process so far. */
export function processUs(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

/** Processor time of this thread so far, without V8's work on other cores (compiling, marking). */
export function threadUs(): number {
  // Node 20 knows only the whole process.
  const { user, system } = process.threadCpuUsage?.() ?? process.cpuUsage();
  return user + system;
}

export function costUs(work: () => unknown, clock = threadUs): number {
  const before = clock();
  work();
  return clock() - before;
}

/** Heap operations (one take and one insert) of the bare loop per second. */
export function bareRate(): number {
  return (BARE_STEPS * 1e6) / costUs(() => bareHeapLoop(BARE_PENDING, BARE_STEPS));
}

/**
 * The rate of some work, divided by that of the bare loop right before and after it. The machine
 * may be noisy, so only such ratios mean anything.
 * @param work returns how many units it has done.
 */
export function measureAgainstBare(rounds: number, units: string, work: () => number, threshold?: number): Outcome {
  const rates: number[] = [];
  const ratios: number[] = [];
  let bareBefore = bareRate();
  for (let i = 0; i < rounds; i++) {
    const startUs = threadUs();
    const rate = (work() * 1e6) / (threadUs() - startUs);
    const bareAfter = bareRate();
    rates.push(rate);
    ratios.push(rate / ((bareBefore + bareAfter) / 2));
    bareBefore = bareAfter;
  }
  const details = `${asMillions(median(rates))} ${units}; ${asRatio(Math.min(...ratios))} to ${asRatio(Math.max(...ratios))}`;
  return {
    ...compareWithTargets(median(ratios), { better: 'more', threshold, format: asRatio }, details),
    nsEach: 1e9 / median(rates),
  };
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}

/**
 * Runs several kinds of work in turn, so that all meet the same noise.
 * @returns for each round, the microseconds of each work. One round before them warms up the compiler.
 */
export function measureInterleaved(rounds: number, works: readonly (() => unknown)[]): number[][] {
  return Array.from({ length: rounds + 1 }, () => works.map((work) => costUs(work))).slice(1);
}

/** The most memory that this process has had so far, in bytes. */
export function peakBytes(): number {
  return process.resourceUsage().maxRSS * 1024;
}

/** Bytes that are reachable: the heap after a full collection, and array buffers. */
export function reachableBytes(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
