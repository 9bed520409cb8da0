/** Single steps of a peer, at the limits of its rules. */

import { describe, expect, test } from 'vitest';
import type { GossipMessage } from '../../../protocols/gossip/messages.ts';
import type { AgedMetadata, Metadata } from '../../../protocols/gossip/metadata.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import type { HotRumor, PeerState, StoreEntry } from '../../../protocols/gossip/state.ts';
import type { Activity, GossipOperation, GossipTypes } from '../../../protocols/gossip/types.ts';
import { type Input, SECOND, startOf, stepOf } from '../../../sim/index.ts';
import { FIRST } from '../../support/protocols/news/harness.ts';
import { configOf, contextOf } from './context.ts';

const NOW = 100 * SECOND;
const BOOT = { publishes: true, files: ['a'], neighbours: null, value: 0 };
const metadataOf = (origin: number, version = 5): Metadata => ({ origin, incarnation: 1, version, files: ['a'] });
const carriedOf = (origin: number, version = 5, ageUs: number | null = 0): AgedMetadata => {
  return { metadata: metadataOf(origin, version), ageUs };
};
const entryOf = (origin: number, agoUs = SECOND): StoreEntry => {
  const us = NOW - agoUs;
  return { origin, metadata: metadataOf(origin), bornAtUs: us, adoptedAtUs: us, heardAtUs: us };
};
const hotOf = (origin: number, some: Partial<HotRumor> = {}): HotRumor => {
  return { origin, incarnation: 1, version: 5, count: 0, needed: false, unneeded: false, spread: false, ...some };
};
const certificateOf = (origin: number, agoUs = 0) => ({ origin, incarnation: 1, version: 5, writtenAtUs: NOW - agoUs });

const got = (message: GossipMessage): Input<GossipTypes> => ({ kind: 'datagram', from: 3, message, group: null });
const asked = (operation: GossipOperation): Input<GossipTypes> => ({ kind: 'operation', id: 7, operation });
const doing = (activity: Activity) => asked({ kind: 'step', activity, to: 3, about: null });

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

describe('expiry', () => {
  const SHORT = { expiry: '10s', certificateFor: '20s' };
  const origins = (list: readonly { readonly origin: number }[]) => list.map(({ origin }) => origin);

  test('deletes entries and certificates at the end of their time, with their suspicions and rumors', () => {
    const store = [entryOf(1, 10 * SECOND), entryOf(2, 10 * SECOND - 1)];
    const suspects = [1, 2].map((origin) => ({ origin, sinceUs: 0 }));
    const { state } = take(SHORT, { store, suspects, hot: [0, 1, 2].map((origin) => hotOf(origin)) }, doing('expire'));
    expect([state.store, state.suspects, state.hot].map(origins)).toEqual([[2], [2], [0, 2]]);
    expect(state.certificates).toEqual([certificateOf(1)]);
    const certificates = [certificateOf(1, 20 * SECOND), certificateOf(2, 20 * SECOND - 1)];
    expect(origins(take(SHORT, { certificates }, doing('expire')).state.certificates)).toEqual([2]);
  });

  test('that is switched off deletes nothing, and refuses nothing', () => {
    expect(take({ expiry: 'never' }, { store: [entryOf(1, NOW)] }, doing('expire')).isSame).toBe(true);
    const { state } = take({ expiry: 'never' }, {}, got({ kind: 'metadata', carried: carriedOf(1, 5, NOW) }));
    expect(state.store).toEqual([{ ...entryOf(1, 0), bornAtUs: 0 }]);
  });

  test.each([
    [10 * SECOND - 1, 'learned'],
    [10 * SECOND, 'refused'],
    [null, 'learned'],
  ])('metadata with an age of %s us is %s', (ageUs, kind) => {
    const { notes } = take(SHORT, {}, got({ kind: 'metadata', carried: carriedOf(1, 5, ageUs) }));
    expect(notes).toEqual([{ kind, origin: 1, incarnation: 1, version: 5 }]);
  });
});
