import { expect, test } from 'vitest';
import { AppendLog } from '../../../sim/base/append-log.ts';
import { indices } from '../../../sim/base/collections.ts';

test('a snapshot of a long log copies only a small part of it', () => {
  const log = new AppendLog<number>();
  for (const item of indices(100_000)) log.push(item);
  const before = new Set(log.snapshot());
  log.push(-1);
  const copied = log.snapshot().filter((chunk) => !before.has(chunk));
  expect(copied.flat().length).toBeLessThan(10_000);
});
