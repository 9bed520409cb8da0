import { expect, test } from 'vitest';
import { Host } from '../../../../sim/engine/processes/process-record.ts';

test.each([
  [1, 1, 111, 30],
  [-1, 1, 109, 30],
  [0, 1.5, 160, 20],
  [0, 1, 110, 30],
])('a clock that is set off by %d us at the rate %d', (offsetUs, rate, localUs, realUs) => {
  const host = new Host('laptop', 0);
  host.setClock(10, offsetUs, rate);
  expect([host.localUs(110), host.realUs(30), host.skewed]).toEqual([localUs, realUs, localUs !== 110]);
});
