import { expect, test } from 'vitest';
import { mayBeExecuted } from '../../../protocols/news/messages.ts';

test('only a time-out and a reset leave open whether a request was executed', () => {
  const reasons = ['refused', 'unreachable', 'timeout', 'reset'] as const;
  expect(reasons.map(mayBeExecuted)).toEqual([false, false, true, true]);
});
