import { expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import { AppendLog } from '../../../../sim/engine/measure/append-log.ts';

test('snapshots of a log share their full chunks of 256 items', () => {
  const log = new AppendLog<number>();
  for (const item of indices(257)) log.push(item);
  const before = log.snapshot();
  log.push(257);
  const after = log.snapshot();
  expect(after.map((chunk, at) => [chunk.length, chunk === before[at]])).toEqual([
    [256, true],
    [2, false],
  ]);
  log.restore(before);
  expect(log.snapshot()[1]).toBe(before[1]);
});
