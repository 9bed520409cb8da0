import { describe, expect, test, vi } from 'vitest';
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

describe('the list of live superpeers', () => {
  function looking(world: ReturnType<typeof worldOf>) {
    const looks = vi.spyOn(world, 'process');
    const live = liveSuperpeers(world).map(([address]) => address);
    const others = new Set(looks.mock.calls.map(([address]) => address).filter((one) => !live.includes(one)));
    looks.mockRestore();
    return { live, others: [...others] };
  }

  test('needs no look at a peer as long as none has joined', () => {
    expect(looking(worldOf())).toEqual({ live: [0, 1], others: [] });
  });

  test('needs one look at each newcomer, and then only at the last one until the next comes', () => {
    const world = worldOf();
    for (const like of [3, 0, 3, 3]) world.add({ ...world.process(like), name: `new-${world.size}` });
    expect(looking(world)).toEqual({ live: [0, 1, 28], others: [30, 27, 29] });
    expect(looking(world)).toEqual({ live: [0, 1, 28], others: [30] });
    world.add({ ...world.process(0), name: 'last' });
    expect(looking(world).live).toEqual([0, 1, 28, 31]);
  });
});
