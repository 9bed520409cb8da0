import inspector from 'node:inspector';
import os from 'node:os';
import v8 from 'node:v8';
import { describe, expect, test, vi } from 'vitest';
import { memoryHint, onOutOfMemory, outOfMemory, sizeText } from '../../../loader/process/memory.ts';
import { replace } from '../../support/cli/outside.ts';

const MIB = 1024 * 1024;

test('the hint allows twice as much, if the machine has it', () => {
  expect(memoryHint(100 * MIB)).toMatch(
    /^NODE_OPTIONS=--max-old-space-size=200 in the environment allows more; this machine has \d/,
  );
  expect(memoryHint(Infinity)).toMatch(/^this machine has \S+ [MG]iB in all$/);
  expect([1023, 1024, 1536].map((mib) => sizeText(mib * MIB))).toEqual(['1023 MiB', '1.0 GiB', '1.5 GiB']);
});

describe('memory', () => {
  function machine(totalMib: number, containerMib = 0): void {
    replace(os, 'totalmem', () => () => totalMib * MIB);
    vi.spyOn(process, 'constrainedMemory').mockReturnValue(containerMib * MIB);
  }
  /** Each node takes this much. @returns the plans that were started. */
  function heap(limitMib: number, bytesOfNode = 0) {
    const sizes: number[] = [];
    replace(v8, 'getHeapStatistics', () => () => ({
      heap_size_limit: limitMib * MIB,
      used_heap_size: (sizes.length === 1 ? 50 : 7) * MIB + (sizes.at(-1) ?? 0) * bytesOfNode,
    }));
    return sizes;
  }
  const allows = (mib: number, all: string) =>
    `NODE_OPTIONS=--max-old-space-size=${mib} in the environment allows more; this machine has ${all}`;

  test('is at most that of the machine or of its container', () => {
    machine(2048, 512);
    expect([300, 511, 512].map((mib) => memoryHint(mib * MIB))).toEqual([
      allows(512, '512 MiB'),
      allows(512, '512 MiB'),
      'this machine has 512 MiB in all',
    ]);
  });

  test('exhaustion is reported with the heap limit, and with how to raise it', () => {
    machine(2048);
    heap(100);
    expect(outOfMemory().message).toBe(`Out of memory: the run needs more than the 100 MiB that it may use.
  Try fewer nodes or a shorter run, or look for a state that grows without bound.
  If the queue of an overloaded process grows, lower the rate of the workload.
  hint: ${allows(200, '2.0 GiB')}`);
  });

  test('ends the process when V8 says that it is full, and at no other pause', () => {
    const { prototype } = inspector.Session;
    const connect = vi.spyOn(prototype, 'connect').mockReturnValue();
    vi.spyOn(prototype, 'post').mockReturnValue();
    const end = vi.fn();
    onOutOfMemory(end);
    const session = connect.mock.contexts[0] as inspector.Session;
    session.emit('Debugger.paused', { params: { reason: 'other' } });
    expect(end).not.toHaveBeenCalled();
    session.emit('Debugger.paused', { params: { reason: 'OOM' } });
    expect(end.mock.calls).toEqual([[outOfMemory()]]);
  });
});
