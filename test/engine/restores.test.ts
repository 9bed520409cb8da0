/** A restore brings back all that a checkpoint holds, also what no later event happens to read. */
import { expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { ProcessRecord } from '../../sim/engine/processes/process-record.ts';
import { type Checkpoint, Simulation } from '../../sim/index.ts';
import { oddPlan } from './support/odd-plans.ts';
import { fault, joins, planFor } from './support/stories.ts';

/** Links between events, and room that is shared with later numbers. */
const LAYOUT = new Set(['lane', 'previous', 'next', 'heapIndex', 'nextTimer', 'column', 'chunks']);

function contentOf(checkpoint: Checkpoint): Readonly<Record<string, string>> {
  const plain = (key: string, value: unknown) => {
    if (LAYOUT.has(key) || value instanceof ProcessRecord) return undefined;
    return value instanceof Map ? [...value] : value;
  };
  const parts = { ...checkpoint, queue: checkpoint.queue.toSorted((a, b) => a.sequence - b.sequence) };
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, JSON.stringify(part, plain)]));
}

test.each(indices(10))('a checkpoint after a restore equals the one that was restored: plan %d', (number) => {
  const plan = oddPlan(number);
  const run = new Simulation(plan);
  const saved = [0, 0.3, 0.6].map((part) => {
    run.runUntil(part * plan.durationUs);
    const checkpoint = run.snapshot();
    return { checkpoint, content: contentOf(checkpoint) };
  });
  for (const { checkpoint, content } of [saved[0], saved[2], saved[1]]) {
    run.restore(checkpoint);
    expect(contentOf(run.snapshot())).toEqual(content);
  }
});

test('a host of another branch is unknown, and a newcomer that names it gets a host that is up', () => {
  const run = new Simulation(planFor({}));
  const start = run.snapshot();
  const { action: join } = joins(0, { host: 'laptop' });
  run.inject(join, 'join');
  run.inject(fault('crashHost', 'laptop'), 'crash');
  run.restore(start);
  expect(run.inject(fault('crash', 'laptop'), 'crash')).toMatchObject({ changed: 0, why: 'no process matches' });
  run.inject(join, 'join');
  expect(run.world.reachable(0, 2)).toBe(true);
});
