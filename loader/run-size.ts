/** Whether a run fits into the memory that is left. */

import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { leavesOf } from '../sim/base/collections.ts';
import { type Plan, Simulation } from '../sim/index.ts';
import type { SizeCheck } from '../sim/scenario/load.ts';
import { orNull } from './process/errors.ts';

import { limitBytes, memoryHint, sizeText } from './process/memory.ts';

/** The sizes of the two runs that are measured. */
const [SMALL, LARGER] = [250, 1_500];
/** Numbers in `config` may count processes or files, and multiply each other. Those up to this one do no harm. */
const SMALL_COUNT = 100;
/** If each node may use this much, measuring is not worth its time. */
const PLENTY_BYTES = 64 * 1024;

/**
 * Estimates the memory for each node from two small starts of the same scenario, so it works for
 * any system. A run grows after its start, so the estimate is a lower bound.
 */
export const fitsInMemory: SizeCheck = (nodes, planWith) => {
  const limit = limitBytes();
  if (nodes <= LARGER || nodes * PLENTY_BYTES < limit) return null;
  // If a start throws, the real run has the same error, and reports it.
  const needed = nodes * (orNull(() => measureBytesPerNode(planWith)) ?? 0);
  if (needed <= limit) return null;
  return {
    expected: `fewer: they need ${sizeText(needed)} of memory or more, and a run may use ${sizeText(limit)}`,
    hint: memoryHint(needed),
  };
};

/** Whether the start of a run surely fits. Without `nodes` and `participants`, only the system knows its size. */
export function isSmall({ nodes, participants, rawScenario }: Plan): boolean {
  const size = (nodes ?? 0) + participants.length;
  const counts = leavesOf([rawScenario?.config, rawScenario?.participants]).filter(
    (value) => typeof value === 'number',
  );
  const product = counts.filter((count) => count > SMALL_COUNT).reduce((a, b) => a * b, 1);
  return size > 0 && size <= LARGER && product <= LARGER;
}

/**
 * Null if a run cannot start. All runs stay reachable until the last measurement: a dropped run
 * sometimes survives a garbage collection, and would then count towards the next run.
 */
function measureBytesPerNode(planWith: (nodes: number) => Plan | null): number | null {
  const runs: Simulation[] = [];
  const totals: number[] = [];
  // The first start also compiles code and fills caches.
  for (const size of [SMALL, SMALL, LARGER]) {
    const plan = planWith(size);
    if (plan === null) return null;
    runs.push(new Simulation(plan));
    totals.push(bytesInUse());
  }
  if (runs.some((run) => run.contractViolation !== null)) return null;
  const [small, larger] = [totals[1] - totals[0], totals[2] - totals[1]];
  return (larger - small) / (LARGER - SMALL);
}

/** The heap in use without garbage: the minimum of three collections, because one may leave 400 KB. */
export function bytesInUse(): number {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  const measure = () => {
    collect();
    return getHeapStatistics().used_heap_size;
  };
  return Math.min(measure(), measure(), measure());
}
