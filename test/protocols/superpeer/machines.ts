// The machines for the driver. The superpeers are n0 to n3, the balancer is n4, and the peers are n5 to n7.

import { entriesOf } from '../../../protocols/common/trie.ts';
import { balancer } from '../../../protocols/superpeer/balancer.ts';
import { superpeer as system } from '../../../protocols/superpeer/index.ts';
import { peer } from '../../../protocols/superpeer/peer.ts';
import { describe } from '../../../protocols/superpeer/show/describe.ts';
import { superpeer } from '../../../protocols/superpeer/superpeer.ts';
import type { SuperpeerTypes } from '../../../protocols/superpeer/types.ts';
import { planOf } from '../../../sim/index.ts';
import { Driver, type Fixture } from '../../support/protocols/driver.ts';

/** A superpeer removes a silent peer after 2 · 3s + 600ms + 800ms = 7.4s at the latest. */
const SETTINGS = {
  pingTimeout: '600ms',
  requestTimeout: '800ms',
  searchTimeout: '300ms',
  peerPingEvery: '3s',
  fileSize: '2kB',
};
const PEER = { role: 'peer', name: 'ana', resources: ['own'], group: 0, knowsGroup: false };

export const fixture: Fixture<SuperpeerTypes> = {
  configure: ({ settings, ...options }) =>
    planOf(system, { nodes: 3, ...options, settings: { ...SETTINGS, ...settings } }).config,
  roles: {
    superpeer: { machine: superpeer, self: 0, boot: () => ({ role: 'superpeer', name: 'hub', neighbours: [1, 2, 3] }) },
    balancer: { machine: balancer, self: 4, boot: () => ({ role: 'balancer' }) },
    peer: { machine: peer, self: 5, boot: () => PEER },
  },
  defaults: { register: { version: null }, miss: { incomplete: false } },
  // Each known superpeer is a field of its own, so that a transcript shows only the one that has changed.
  watch(state) {
    const { others, partners, ...rest } = describe.state!(state, String) as Record<string, { superpeer: string }[]>;
    const each = (others ?? partners).map(({ superpeer, ...fields }) => [`n${superpeer}`, fields]);
    const searches = state.role === 'superpeer' ? state.searches.map(({ number }) => number) : [];
    const uploads = state.role === 'superpeer' ? entriesOf(state.uploads).map(([, { kind }]) => kind) : [];
    return {
      ...rest,
      searches,
      uploads,
      partners: partners?.map((one) => one.superpeer) ?? null,
      ...Object.fromEntries(each),
    };
  },
};

/** The state of a described machine after these commands. */
export function stateAfter(...commands: readonly string[]): SuperpeerTypes['State'] {
  const driver = new Driver(fixture, { variant: 'described' });
  for (const command of commands) driver.run(command);
  return driver.state;
}
