import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { bytesInUse } from '../../../cli/load/run-size.ts';

test('the memory in use is measured without garbage', async () => {
  const garbage = new WeakRef({});
  await setImmediate();
  expect(bytesInUse()).toBeGreaterThan(0);
  expect(garbage.deref()).toBeUndefined();
});
