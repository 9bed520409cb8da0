import { expect, test, vi } from 'vitest';
import type { Shell } from '../../../cli/shell/shell.ts';
import { runInSlices } from '../../../sim/lesson/grading-host.ts';

test('a run is marked for 5,000 slices, with a turn after each', async () => {
  const turn = vi.fn(async () => {});
  const slices = (count: number) => new Array(count).values();
  await runInSlices(slices(4_999), { turn } as unknown as Shell);
  expect(turn).toHaveBeenCalledTimes(4_999);
  await expect(runInSlices(slices(5_000), { turn } as unknown as Shell)).rejects.toThrow(
    'its run is too long to be marked',
  );
});
