/** With many peers, the judge and the properties look only at what may have changed. */
import { describe, expect, test, vi } from 'vitest';
import { superpeer } from '../../protocols/superpeer/index.ts';
import { liveSuperpeers } from '../../protocols/superpeer/judge/ground-truth.ts';
import type { BalancerState, PeerState, SuperpeerState } from '../../protocols/superpeer/state.ts';
import { StillWorld } from '../support/protocols/news/stub-world.ts';
import { watched } from '../support/protocols/news/watched.ts';
import { configOf, peerAt, superpeerAt } from '../support/protocols/superpeer/harness.ts';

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

describe('the judge', () => {
  const { judge } = superpeer;

  function registered(): PeerState {
    const peer = peerAt('described');
    peer.isAssigned(1);
    peer.isRegistered(1);
    return peer.state;
  }

  test('does not go through the partners of a peer, or the list of the balancer, if they are the same', () => {
    const peer = registered();
    const balancer = worldOf().process(2).state as BalancerState;
    const [partners, others] = [watched(peer.partners), watched(balancer.others)];
    const [one, two] = [
      { ...peer, partners: partners.value },
      { ...balancer, others: others.value },
    ];
    expect(judge.watches?.(one, { ...one, answered: 1 })).toBe(false);
    expect(judge.watches?.(two, { ...two, handed: 1 })).toBe(false);
    expect([partners.reads, others.reads]).toEqual([[], []]);
  });

  test('looks at no index if only the partners of a peer have changed', () => {
    const world = worldOf();
    world.patch('peer-1', { phase: 'home' });
    const judged = judge.init(world);
    const seen = world.patch('peer-1', { partners: registered().partners });
    const looks = vi.spyOn(world, 'process');
    expect(judge.observe(judged, seen, world).homes).not.toEqual(judged.homes);
    expect(looks).not.toHaveBeenCalled();
  });

  test('keeps its orphans when another peer stops, and all that it knows when the balancer stops', () => {
    const world = worldOf();
    const orphans = [{ peer: 4, sinceUs: 0, because: 'struck out' }] as const;
    const judged = { ...judge.init(world), orphans };
    const stop = (name: string) => {
      world.set(name, { status: 'down' });
      return judge.observe(judged, { kind: 'stopped', address: world.addressOf(name), status: 'down' }, world);
    };
    expect(stop('peer-1').orphans).toBe(orphans);
    expect(stop('peer-2').orphans).toEqual([]);
    expect(stop('balancer')).toBe(judged);
  });
});

test.each([
  ['registrations', ['indexes accurate', 'registered once', 'every live peer registered']],
  ['index', ['indexes accurate', 'registered once', 'every live peer registered']],
  ['searches', ['found elsewhere']],
  ['handled', []],
] as const)('a change of only the field %s of a superpeer concerns %j', (field, names) => {
  const machine = superpeerAt('described');
  const before = machine.state;
  machine.registers(9, ['a']);
  machine.isAsked(7, 'b');
  const after: SuperpeerState = { ...before, [field]: machine.state[field] };
  const touched = Object.entries(superpeer.properties).filter(([, { touchedBy }]) => touchedBy?.(before, after));
  expect(touched.map(([name]) => name)).toEqual(names);
});
