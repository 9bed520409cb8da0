import v8 from 'node:v8';
import { describe, expect, test, vi } from 'vitest';
import { fitsInMemory } from '../../../cli/load/run-size.ts';
import { replace } from '../../support/cli/outside.ts';

const MIB = 1024 * 1024;

describe('memory', () => {
  /** Each node takes this much. @returns the plans that were started. */
  function heap(limitMib: number, bytesOfNode = 0) {
    const sizes: number[] = [];
    replace(v8, 'getHeapStatistics', () => () => ({
      heap_size_limit: limitMib * MIB,
      used_heap_size: (sizes.length === 1 ? 50 : 7) * MIB + (sizes.at(-1) ?? 0) * bytesOfNode,
    }));
    return sizes;
  }

  test('is not measured for a small run', () => {
    heap(128);
    const planWith = vi.fn();
    expect(fitsInMemory(100, planWith)).toBeNull();
    expect(planWith).not.toHaveBeenCalled();
  });
});
