// The picture as plain data.

import { describe, expect, test } from 'vitest';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import { view } from '../../../../protocols/superpeer/show/view.ts';
import { planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { at, crash, operation } from '../../../support/protocols/runs.ts';
import { peers } from '../runs.ts';

function pictureAt(us: number, selected: number | null = null) {
  const simulation = new Simulation(
    planOf(superpeer, {
      participants: peers(4, { 'peer-1': ['song'], 'peer-2': ['film'] }),
      variant: 'hardened',
      durationUs: 60 * SECOND,
      settings: { numFiles: 0, keepAliveEvery: '5s' },
      actions: [
        at(8 * SECOND, operation('search', 'peer-1', { resource: 'film' })),
        at(12 * SECOND, crash('superpeer-2')),
      ],
    }),
  );
  simulation.runUntil(us);
  const picture = view(simulation.world, simulation.judged as never, { selected });
  expect(JSON.parse(JSON.stringify(picture))).toEqual(picture);
  return picture;
}

describe('the picture', () => {
  test('shows the mesh, and each superpeer with its peers around it', () => {
    const { superpeers, balancer, peers, dark } = pictureAt(7 * SECOND, 1);
    expect(superpeers.map(({ name, selected, others, peers }) => [name, selected, others.length, peers])).toEqual([
      ['superpeer-1', false, 3, [5]],
      ['superpeer-2', true, 3, [6]],
      ['superpeer-3', false, 3, [7]],
      ['superpeer-4', false, 3, [8]],
    ]);
    expect(balancer?.name).toBe('balancer');
    expect(peers.map(({ superpeers, orphaned, phase }) => [superpeers, orphaned, phase])).toEqual([
      [[0], false, 'home'],
      [[1], false, 'home'],
      [[2], false, 'home'],
      [[3], false, 'home'],
    ]);
    expect(dark).toBe(0);
  });

  test('shows the index of the selected superpeer', () => {
    const film = [{ resource: 'film', peers: [{ address: 6, name: 'peer-2', serves: true }] }];
    expect(pictureAt(7 * SECOND, 1).index).toEqual({ entries: film });
    expect(pictureAt(7 * SECOND, 6).index).toBeNull();
    expect(pictureAt(7 * SECOND).index).toBeNull();
  });

  test('marks a peer that has lost its superpeer', () => {
    const { peers, superpeers } = pictureAt(12.5 * SECOND);
    expect(peers.map((one) => one.orphaned)).toEqual([false, true, false, false]);
    expect(superpeers[1].status).toBe('down');
  });
});
