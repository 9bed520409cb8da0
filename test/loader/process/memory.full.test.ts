/** Runs that need more memory than they may use, in processes with a small heap. */

import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { inSmallHeap, writeLargeRuns } from './small-heap.ts';

const { ring, hoarder, hoarding } = writeLargeRuns(temporaryFolder());

test('a run that fits is measured, and starts', async () => {
  expect(await inSmallHeap(ring, '--quiet')).toMatchObject({ code: 0, err: '' });
});

test.each(['run', 'verify', 'shrink', 'hunt'])(
  '`peerscope %s` prints an out-of-memory error without a stack trace if a handler fills the heap',
  async (command) => {
    const { code, err } = await inSmallHeap(command, hoarding, '--systems', hoarder);
    expect(err).toMatch(
      /^Out of memory: the run needs more than the \d+ MiB that it may use\.\n {2}Try .*\n {2}If .*\n {2}hint: .*\n$/,
    );
    expect(code).toBe(2);
  },
);

test('if the queue of an overloaded process fills the heap, the out-of-memory error names that cause', async () => {
  const sets = ['nodes=2', 'duration=1h', 'workload.lookup.rate=10000/s', 'processing.time=1s'];
  const { code, err } = await inSmallHeap(ring, '--quiet', ...sets.flatMap((set) => ['--set', set]));
  expect(err).toMatch(/^Out of memory: .*the queue of an overloaded process/s);
  expect(code).toBe(2);
});
