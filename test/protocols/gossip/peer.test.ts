import { expect, test } from 'vitest';
import { peer } from '../../../protocols/gossip/peer.ts';
import { SECOND, startOf } from '../../../sim/index.ts';
import { FIRST } from '../../support/protocols/first.ts';
import { configOf, contextOf } from './context.ts';

const BOOT = { publishes: true, files: ['a'], neighbours: null, value: 0 };
test('the first timers are drawn within their periods: a look from 0, the others from 1', () => {
  const timers = (publishes: boolean, int: (count: number) => number) => {
    const ctx = contextOf(configOf({ settings: { t3: '3s' } }), 0, 0, { ...FIRST, int });
    const { effects } = startOf(peer, { ...BOOT, publishes }, null, ctx);
    return effects.filter(({ kind }) => kind === 'setTimer').map(({ us }) => us);
  };
  expect(timers(true, () => 0)).toEqual([0, 1, 1, 1]);
  expect(timers(true, (count) => count - 1)).toEqual([30 * SECOND - 1, 2 * SECOND, 3 * SECOND, 10 * SECOND]);
  expect(timers(false, () => 0)).toEqual([1, 1, 1]);
});
