import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inSmallHeap, writeLargeRuns } from '../../../loader/process/small-heap.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const { ring, hoarder, hoarding } = writeLargeRuns(folder);

test('a study with a cell that cannot fit is refused', async () => {
  const { code, err } = await inSmallHeap('study', ring, '--vary', 'nodes=8,2000000', '--out', join(folder, 'study'));
  expect(code).toBe(2);
  expect(err).toContain('found 2000000, expected fewer: they need');
});

test('a study names the runs whose threads ran out of memory', async () => {
  const options = [
    '--systems',
    hoarder,
    '--measure',
    'expectations met',
    '--repeat',
    '2',
    '--out',
    join(folder, 'full'),
  ];
  const { out, err } = await inSmallHeap('study', hoarding, ...options);
  expect(out + err).toContain('out of memory');
  expect(out + err).not.toMatch(/FATAL|stack|\n +at /);
});
