import { describe, expect, test } from 'vitest';
import type { GossipMessage } from '../../../../protocols/gossip/messages.ts';
import type { Metadata } from '../../../../protocols/gossip/metadata.ts';
import { peer } from '../../../../protocols/gossip/peer.ts';
import type { PeerState, StoreEntry } from '../../../../protocols/gossip/state.ts';
import type { GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Input, SECOND, startOf, stepOf } from '../../../../sim/index.ts';
import { FIRST } from '../../../support/protocols/news/harness.ts';
import { configOf, contextOf } from '../context.ts';

const NOW = 100 * SECOND;
const BOOT = { publishes: true, files: ['a'], neighbours: null, value: 0 };
const metadataOf = (origin: number, version = 5): Metadata => ({ origin, incarnation: 1, version, files: ['a'] });
const entryOf = (origin: number, agoUs = SECOND): StoreEntry => {
  const us = NOW - agoUs;
  return { origin, metadata: metadataOf(origin), bornAtUs: us, adoptedAtUs: us, heardAtUs: us };
};
const certificateOf = (origin: number, agoUs = 0) => ({ origin, incarnation: 1, version: 5, writtenAtUs: NOW - agoUs });

const got = (message: GossipMessage): Input<GossipTypes> => ({ kind: 'datagram', from: 3, message, group: null });

/** Peer 0 of four, hardened and without a failure detector, takes one input. */
function take(settings: Record<string, unknown>, some: Partial<PeerState>, input: Input<GossipTypes>) {
  const ctx = contextOf(configOf({ settings: { suspicion: 'never', ...settings } }), 0, NOW, FIRST);
  const before = { ...startOf(peer, BOOT, null, ctx).state, ...some };
  const { state, effects } = stepOf(peer, before, input, ctx);
  const values = (kind: string) => effects.filter((effect) => effect.kind === kind).map(({ value }) => value);
  const timers = effects.filter(({ kind }) => kind === 'setTimer').map(({ name, us }) => `${name} ${us}`);
  const [outcome] = values('complete');
  return { state, isSame: state === before, effects, sent: values('send'), notes: values('note'), outcome, timers };
}

describe('anti-entropy', () => {
  test('asks only for what is newer than its entries and certificates', () => {
    const wanted = (version: number) => {
      const stamps = [0, 1, 2].map((origin) => ({ origin, incarnation: 1, version }));
      const known = { store: [entryOf(1)], certificates: [certificateOf(2)] };
      return take({ strategy: 'push' }, known, got({ kind: 'digest', exchange: 'push', stamps })).sent;
    };
    expect([wanted(5), wanted(6)]).toEqual([[], [{ kind: 'want', origins: [1, 2] }]]);
  });
});
