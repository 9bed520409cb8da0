import { expect, test } from 'vitest';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import { liveSuperpeers } from '../../../../protocols/superpeer/judge/ground-truth.ts';
import { SECOND } from '../../../../sim/index.ts';
import { StillWorld } from '../../../support/protocols/news/stub-world.ts';
import { configOf } from '../../../support/protocols/superpeer/harness.ts';
import { moment } from './fixture.ts';

test('each live superpeer counts once, also those that have joined one after the other', () => {
  const script = '{ at: 1s, join: { role: superpeer, count: 3 } }, { at: 1s, join: 1 }, { at: 2s, crash: 8 }';
  const liveAt = (us: number) => liveSuperpeers(moment(us, script).world).map(([address]) => address);
  expect(liveAt(SECOND)).toEqual([0, 1, 6, 7, 8]);
  expect(liveAt(2 * SECOND)).toEqual([0, 1, 6, 7]);
});

/** The superpeers are 0 and 1, the balancer is 2, and the peers are 3 to 26. */
const worldOf = () => new StillWorld(superpeer, configOf('described', { superpeers: 2, numFiles: 1 }));

test('the live superpeers include those that join later, among other newcomers', () => {
  const world = worldOf();
  const live = () => liveSuperpeers(world).map(([address]) => address);
  expect(live()).toEqual([0, 1]);
  for (const like of [3, 0, 3, 3]) world.add({ ...world.process(like), name: `new-${world.size}` });
  expect(live()).toEqual([0, 1, 28]);
  world.add({ ...world.process(0), name: 'last' });
  expect(live()).toEqual([0, 1, 28, 31]);
});
