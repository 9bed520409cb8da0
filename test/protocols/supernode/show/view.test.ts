// The picture as plain data.

import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { viewGroup } from '../../../../protocols/supernode/show/view.ts';
import { planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { at, crash, operation } from '../../../support/protocols/runs.ts';
import { DEMONSTRATION, idFor, nodesWith } from '../runs.ts';

function pictureAt(us: number, selected: number | null = null) {
  const plan = planOf(supernode, {
    participants: nodesWith({ 'node-1': [], 'node-2': ['film.avi'], 'node-3': ['film.avi'], 'node-4': [] }),
    durationUs: 60 * SECOND,
    actions: [at(8 * SECOND, operation('find', 'node-1', { resource: 'film.avi' })), at(12 * SECOND, crash('node-2'))],
  });
  const simulation = new Simulation(plan);
  simulation.runUntil(us);
  return viewGroup(simulation.world, simulation.judged as never, { selected });
}

describe('the picture', () => {
  test('shows the indexes side by side, with strikes', () => {
    const { supernodes, nodes } = pictureAt(16 * SECOND, 1);
    expect(supernodes.map(({ name, selected, nodes }) => [name, selected, nodes.map((one) => one.address)])).toEqual([
      ['supernode-1', false, [2, 4]],
      ['supernode-2', true, [3, 5]],
    ]);
    expect(supernodes[1].nodes[0]).toMatchObject({ alive: false, strikes: 1 });
    expect(supernodes[1].index).toEqual([
      {
        id: idFor('film.avi'),
        name: 'film.avi',
        locations: [{ node: 3, serves: false }],
      },
    ]);
    expect(nodes.map(({ name, supernode: home, endpoint, status }) => [name, home, endpoint, status])).toEqual([
      ['node-1', 0, 'node-1:8000', 'up'],
      ['node-2', 1, 'node-2:8000', 'down'],
      ['node-3', 0, 'node-3:8000', 'up'],
      ['node-4', 1, 'node-4:8000', 'up'],
    ]);
  });

  test('is plain data', () => {
    const picture = pictureAt(8.2 * SECOND);
    expect(JSON.parse(JSON.stringify(picture))).toEqual(picture);
  });

  test('shows the searches that wait for the group', () => {
    // Found in its own index, film.avi would not be asked of the group: so node 3 is asked for what only node 2 has.
    const plan = planOf(supernode, {
      ...DEMONSTRATION,
      durationUs: 60 * SECOND,
      network: { localLatency: { kind: 'constant', us: 20_000 } },
      actions: [at(8 * SECOND, operation('find', 'node-1', { resource: 'missing.txt' }))],
    });
    const simulation = new Simulation(plan);
    simulation.runUntil(8.16 * SECOND);
    const { searches } = viewGroup(simulation.world, simulation.judged as never, { selected: null });
    expect(searches).toEqual([
      { supernode: 0, left: 0.99, files: [{ id: idFor('missing.txt'), name: 'missing.txt' }] },
    ]);
  });
});
