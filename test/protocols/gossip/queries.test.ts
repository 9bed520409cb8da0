import { describe, expect, test } from 'vitest';
import type { AgedMetadata, Metadata } from '../../../protocols/gossip/metadata.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import type { PeerState, StoreEntry } from '../../../protocols/gossip/state.ts';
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

describe('an answer', () => {
  const filesOf = (origin: number) => asked({ kind: 'filesOf', origin, quorum: 1 });
  const UNKNOWN = { kind: 'files', source: null, files: [] };

  test('has no source before the first version', () => {
    expect(take({}, {}, filesOf(0)).outcome).toEqual(UNKNOWN);
  });

  test('uses metadata up to `maxAge`, and no age is negative', () => {
    const answer = (agoUs: number) => take({ maxAge: '10s' }, { store: [entryOf(1, agoUs)] }, filesOf(1)).outcome;
    expect([answer(10 * SECOND), answer(-5)]).toMatchObject([
      { source: { ageUs: 10 * SECOND } },
      { source: { ageUs: 0 } },
    ]);
    expect(answer(10 * SECOND + 1)).toEqual(UNKNOWN);
    expect(take({}, { store: [entryOf(1, -5)] }, doing('tellOther')).sent).toEqual([
      { kind: 'metadata', carried: carriedOf(1) },
    ]);
  });

  test('of a quorum waits five seconds, and only for its own operation', () => {
    const { effects, state } = take({}, {}, asked({ kind: 'filesOf', origin: 1, quorum: 3 }));
    expect(effects.map(({ target, us }) => [target, us])).toEqual([
      [1, 5 * SECOND],
      [2, 5 * SECOND],
    ]);
    const quorums = [...state.quorums, { operation: 8, about: 2, missing: 2 }];
    const reply = (tag: number) => take({}, { quorums }, { kind: 'reply', from: 1, message: { kind: 'written' }, tag });
    const fail = (tag: number) => take({}, { quorums }, { kind: 'failure', to: 1, reason: 'timeout', tag });
    expect(reply(8).state.quorums.map(({ missing }) => missing)).toEqual([2, 1]);
    expect([fail(7).state.quorums, fail(7).outcome]).toEqual([[quorums[1]], { kind: 'noQuorum' }]);
    expect([reply(9).isSame, fail(9).isSame]).toEqual([true, true]);
  });
});
