import { expect, test, vi } from 'vitest';
import { runInSlices } from '../../../sim/lesson/grading-host.ts';

test('grading lets the host work between the slices of a run', async () => {
  const turn = vi.fn(async () => {});
  await runInSlices(new Array(100).values(), { turn } as never);
  expect(turn).toHaveBeenCalled();
});

test('an endless run is not graded', async () => {
  function* endless() {
    for (;;) yield;
  }
  await expect(runInSlices(endless(), { turn: async () => {} } as never)).rejects.toThrow(
    'its run is too long to be marked',
  );
});
