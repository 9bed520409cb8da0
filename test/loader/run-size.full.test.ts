import { writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import v8 from 'node:v8';
import { describe, expect, test, vi } from 'vitest';
import { bytesInUse, fitsInMemory } from '../../loader/run-size.ts';
import type { Plan } from '../../sim/index.ts';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { failing, replace } from '../support/cli/outside.ts';
import { planFrom } from '../support/sim/recordings.ts';

test('the memory in use is measured without garbage', async () => {
  const garbage = new WeakRef({});
  await setImmediate();
  expect(bytesInUse()).toBeGreaterThan(0);
  expect(garbage.deref()).toBeUndefined();
});

const file = join(temporaryFolder(), 'large.yaml');

test('ten million nodes are refused at their line, with an estimate', async () => {
  writeFileSync(file, 'system: superpeer\nduration: 1s\nnodes: 10000000\n');
  // The heap of this process also changes with what earlier tests left behind.
  const { code, err } = await simProcess([file]);
  const [, gib] =
    /:3:8: nodes: found 10000000, expected fewer: they need (\S+) GiB of memory or more, and a run may use \d/.exec(
      err,
    ) ?? [];
  expect(Number(gib)).toBeGreaterThan(10);
  expect(Number(gib)).toBeLessThan(60);
  expect(code).toBe(2);
});

const MIB = 1024 * 1024;

describe('memory', () => {
  function machine(totalMib: number, containerMib = 0): void {
    replace(os, 'totalmem', () => () => totalMib * MIB);
    vi.spyOn(process, 'constrainedMemory').mockReturnValue(containerMib * MIB);
  }
  /** Caches take 50 MiB, each run 7 MiB besides its nodes, and no run is freed. @returns the sizes that were started. */
  function heap(limitMib: number, bytesOfNode = 0) {
    const sizes: number[] = [];
    replace(v8, 'getHeapStatistics', () => () => ({
      heap_size_limit: limitMib * MIB,
      used_heap_size: sizes.reduce((sum, size) => sum + 7 * MIB + size * bytesOfNode, 50 * MIB),
    }));
    return sizes;
  }
  const allows = (mib: number, all: string) =>
    `NODE_OPTIONS=--max-old-space-size=${mib} in the environment allows more; this machine has ${all}`;

  const plan = planFrom('system: gossip\nduration: 1s\nnodes: 2\n');

  test('is estimated from small runs, after one that fills the caches', () => {
    machine(2048);
    const sizes = heap(128, 64 * 1024);
    const check = (nodes: number, planFor: () => Plan | null = () => plan) => {
      sizes.length = 0;
      return fitsInMemory(nodes, (size) => {
        sizes.push(size);
        return planFor();
      });
    };
    expect(check(100)).toBeNull();
    expect(sizes, 'a small run is not measured').toEqual([]);
    expect(check(2_048)).toBeNull();
    expect(check(4_096)).toEqual({
      expected: 'fewer: they need 256 MiB of memory or more, and a run may use 128 MiB',
      hint: allows(512, '2.0 GiB'),
    });
    expect(check(4_096, failing('EIO'))).toBeNull();
    expect(check(4_096, () => null)).toBeNull();
  });
});
