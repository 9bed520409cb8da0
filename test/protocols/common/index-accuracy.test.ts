// The comparisons of indexes with their holders, which remember their results, against a full scan.

import { expect, test, vi } from 'vitest';
import { findOutdated } from '../../../protocols/common/index-accuracy.ts';
import { entriesOf } from '../../../protocols/common/trie.ts';
import { supernode } from '../../../protocols/supernode/index.ts';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import { Simulation } from '../../../sim/index.ts';
import { allProcesses } from '../../../sim/protocol.ts';
import { isLong } from '../../support/long.ts';
import { fc } from '../../support/property.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';
import { travel, travels } from '../../support/protocols/time-travel.ts';

test.each([
  {
    system: supernode,
    gauge: 'stale locations',
    overwrites: '{ addResource: { rate: 2/s, resource: file-1.txt, content: other } }',
    homes: ({ registered, supernodes, home }) => (registered ? [supernodes[home]] : []),
    items: ({ resources, endpoint }) => resources.map(({ id, name }) => `${id},http://${endpoint}/files/${name}`),
  },
  {
    system: superpeer,
    gauge: 'stale entries',
    overwrites: '{ changeResource: { rate: 2/s } }',
    homes: ({ phase, partners }) =>
      partners.flatMap(({ superpeer, confirmed }) => (phase === 'home' && confirmed !== null ? superpeer : [])),
    items: ({ resources }) => resources,
  },
])(
  '"indexes accurate" and $gauge agree with a full scan, with churn, overwrites and going back in time',
  async (row) => {
    const { system, gauge, overwrites, homes, items } = row;

    function scan({ world }: Simulation) {
      const live = allProcesses(world).filter(({ address }) => world.alive(address));
      const indexed = live.flatMap(({ address, state }) =>
        entriesOf(state.index?.byHolder ?? null).map(([holder, list]) => [
          address,
          holder,
          list.map((item) => Object.values(item).join()).sort(),
        ]),
      );
      const wanted = live
        .filter(({ state }) => 'resources' in state)
        .flatMap(({ address, state }) =>
          homes(state).flatMap((home) => (world.alive(home) ? [[home, address, items(state).toSorted()]] : [])),
        );
      const stale = indexed.flatMap(([, holder, list]) =>
        list.filter((item) => !world.alive(holder) || !items(world.process(holder).state).includes(item)),
      );
      return { isAccurate: indexed.sort().join(';') === wanted.sort().join(';'), stale: stale.length };
    }

    const seen = new Set<boolean>();
    const agrees = fc.property(fc.nat(), fc.constantFrom('described', 'hardened'), travels, (seed, variant, moves) => {
      const scenario = `seed: ${seed}, variant: ${variant}, nodes: 3, duration: 1m, config: { catalogue: 8 }, network: { latency: 50ms },
      churn: { joins: 6/min, leaves: 3/min }, faults: [{ rate: 6/min, crash: { nodes: any, restart: after 1s } }],
      workload: [{ addResource: { rate: 2/s } }, { removeResource: { rate: 2/s } }, ${overwrites}]`;
      const simulation = new Simulation(planFrom(system, scenario));
      travel(simulation, moves, () => {
        const { world, judged } = simulation;
        const isAccurate = system.properties['indexes accurate'].check(world, judged) === null;
        expect({ isAccurate, stale: system.gauges(world, judged)[gauge] }).toEqual(scan(simulation));
        seen.add(isAccurate);
        // The engine remembers results only for its own world.
        for (const name of ['indexes accurate', ...system.properties['indexes accurate'].premises]) {
          const { check } = system.properties[name];
          expect(check(world, judged)).toEqual(check(Object.create(world), judged));
        }
      });
    });
    await fc.assert(agrees, { numRuns: isLong ? 5 : 2 });
    expect(seen.size).toBe(2);
  },
);

test('two lists are compared again only after a change, even one in place', () => {
  const indexed = [{ key: 'a' }, { key: 'b' }];
  const resources = ['b', 'a'];
  const listItems = vi.fn(() => resources.map((key) => ({ key })));
  const compare = () => findOutdated(indexed, { resources, listItems });
  expect([compare(), compare()]).toEqual([[], []]);
  expect(listItems).toHaveBeenCalledOnce();
  resources.pop();
  expect(compare()).toEqual([{ key: 'a' }]);
});
