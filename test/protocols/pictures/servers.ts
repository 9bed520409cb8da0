/** The oracles of the three systems whose clients fail over to another server. */
import { get } from '../../../protocols/common/trie.ts';
import { scan } from '../../../protocols/news/database/tables.ts';
import type { World } from '../../../sim/index.ts';
import { areConnected, listAll, listLive, type Oracle, readFacts } from './claims.ts';

export const indexOracle = (world: World): Oracle => ({
  check(scene, claim) {
    const servers = listLive(world).filter(({ role }) => role.startsWith('super'));
    const clients = listLive(world).filter(({ role }) => role === 'node' || role === 'peer');
    const listHomes = (client: number) => servers.filter(({ state }) => get(state.registrations, client));
    const isServed = ({ address }) => listHomes(address).some((home) => areConnected(world, address, home.address));
    for (const _ of readFacts(scene, /^✓ all live/)) claim('all registered', clients.every(isServed));
    const unknown = clients.filter(({ address }) => listHomes(address).length === 0);
    for (const [count] of readFacts(scene, /^(\d+) not registered/)) {
      // A node that has moved on may still be in the index of its old supernode.
      const marked = clients.filter(({ address }) =>
        scene.marks.some((node) => node.process === address && node.state === 'apart'),
      );
      claim('not registered', Number(count) === marked.length && unknown.every((each) => marked.includes(each)));
    }
  },
});

export function newsOracle(world: World): Oracle {
  const withRole = (role: string) => listAll(world).filter(({ state }) => state.role === role);
  const databases = withRole('database').map(({ address }) => address);
  const primaries = new Set([databases[0]]);
  let latest = { address: databases[0], epoch: 0, tables: world.process(databases[0]).state.committed };
  const findGateway = (area: string) => {
    const name = scan(latest.tables.assignments).find((row) => row.area === area)?.commission;
    return withRole('gateway').find(({ state }) => state.commission === name);
  };
  const isServed = (area: string, primary: number) =>
    withRole('node').some(
      ({ address, state: { gateway } }) =>
        gateway === findGateway(area)?.address &&
        areConnected(world, gateway, address) &&
        areConnected(world, address, primary),
    );
  return {
    watch() {
      for (const address of databases) {
        const { duty, durable, committed, committedUpTo } = world.process(address).state;
        if (duty !== 'primary' || committedUpTo < 0 || durable.configuration.epoch < latest.epoch) continue;
        latest = { address, epoch: durable.configuration.epoch, tables: committed };
        primaries.add(address);
      }
    },
    check(scene, claim) {
      const primary = world.process(withRole('arbiter')[0].state.configuration.primary);
      const faults = readFacts(scene, /^✗ no primary: (\S+) is (\w+)/);
      if (primary.status !== 'up') claim('no primary', faults.join() === `${primary.name},${primary.status}`);
      else if (faults.length > 0)
        claim(
          'isolated primary',
          !withRole('node').some(({ address }) => areConnected(world, address, primary.address)),
        );
      const isNew = primaries.size > 1 && primary.state.duty === 'primary' && faults.length === 0;
      const named = readFacts(scene, /^✓ (\S+) took over/).join();
      const marked = scene.marks.find(({ note, highlight }) => note === 'new primary' && highlight === 'right');
      if (isNew || named !== '' || marked)
        claim('took over', isNew && named === primary.name && marked?.process === primary.address);
      const lost = readFacts(scene, /^✗ no service for (.*)/).flatMap(([list]) => list.split(', '));
      for (const area of lost) claim('no service', !isServed(area, primary.address));
      for (const [list] of readFacts(scene, /^not assigned yet: (.*)/))
        claim('not assigned', !list.split(', ').some(findGateway));
      for (const area of ['art', 'sport']) {
        if (findGateway(area) && findGateway(area).status !== 'up') claim('no service', lost.includes(area));
        for (const [list] of readFacts(scene, /^✓ areas served without (.*)/))
          claim('served', isServed(area, primary.address) && !list.includes(findGateway(area).name));
      }
    },
  };
}
