import { describe, expect, test } from 'vitest';
import type { GossipMessage } from '../../../../protocols/gossip/messages.ts';
import type { AgedMetadata, Metadata } from '../../../../protocols/gossip/metadata.ts';
import { peer } from '../../../../protocols/gossip/peer.ts';
import type { HotRumor, PeerState, StoreEntry } from '../../../../protocols/gossip/state.ts';
import type { Activity, GossipOperation, GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Input, SECOND, startOf, stepOf } from '../../../../sim/index.ts';
import { FIRST } from '../../../support/protocols/news/harness.ts';
import { configOf, contextOf } from '../context.ts';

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

describe('a rumor', () => {
  const rumor = (some: object) => ({ strategy: 'rumor', rumor: some });
  const rumors = (carried: AgedMetadata[], pull = false) => got({ kind: 'rumors', carried, pull });

  test.each<readonly [string, Partial<PeerState>, AgedMetadata, boolean]>([
    ['is unknown', {}, carriedOf(1), true],
    ['is the own one', {}, carriedOf(0), false],
    ['is known', { store: [entryOf(1)] }, carriedOf(1), false],
    ['is newer', { store: [entryOf(1)] }, carriedOf(1, 6), true],
    ['came in this cycle', { store: [entryOf(1, 0)] }, carriedOf(1), true],
    ['is older than what came in this cycle', { store: [entryOf(1, 0)] }, carriedOf(1, 4), false],
    ['has expired', { certificates: [certificateOf(1)] }, carriedOf(1), false],
    ['is newer than what has expired', { certificates: [certificateOf(1)] }, carriedOf(1, 6), true],
  ])('that %s', (_name, some, carried, needed) => {
    expect(take(rumor({}), some, rumors([carried])).sent).toMatchObject([{ kind: 'feedback', replies: [{ needed }] }]);
  });

  test('that is heard again counts only in the same version, and ends alone', () => {
    const known = (count: number) => ({ store: [entryOf(1), entryOf(2)], hot: [hotOf(1, { count }), hotOf(2)] });
    const hot = (count: number, version: number) =>
      take(rumor({ response: 'heard', k: 2 }), known(count), rumors([carriedOf(1, version)])).state.hot;
    expect([hot(0, 4), hot(0, 5), hot(1, 5)]).toEqual([known(0).hot, known(1).hot, [hotOf(2)]]);
  });

  test('takes feedback only on its version', () => {
    const hot = (origin: number, version: number, needed: boolean) => {
      const replies = [{ origin, incarnation: 1, version, needed }];
      return take(rumor({}), { hot: [hotOf(1)] }, got({ kind: 'feedback', replies })).state.hot[0];
    };
    expect([hot(1, 5, true), hot(1, 5, false), hot(1, 4, true), hot(2, 5, true)]).toEqual([
      hotOf(1, { needed: true }),
      hotOf(1, { unneeded: true }),
      hotOf(1),
      hotOf(1),
    ]);
  });

  test.each([true, false])('keeps its state after a second feedback with needed: %s', (needed) => {
    const replies = [{ origin: 1, incarnation: 1, version: 5, needed }];
    const hot = [hotOf(1, { needed, unneeded: !needed })];
    expect(take(rumor({}), { hot }, got({ kind: 'feedback', replies })).isSame).toBe(true);
  });

  test('stays as it is in a cycle without contacts', () => {
    const hot = [hotOf(1)];
    expect(take(rumor({}), { store: [entryOf(1)], hot }, doing('cycle')).state.hot).toBe(hot);
  });

  test('goes back to a caller unless that one has sent the same version', () => {
    const settings = rumor({ direction: 'push-pull', response: 'blind' });
    const known = { store: [entryOf(1, 1), entryOf(2, 0)], hot: [hotOf(1), hotOf(2)] };
    const answer = (carried: AgedMetadata) => take(settings, known, rumors([carried], true));
    const back = [{ kind: 'rumors', carried: [carriedOf(1, 5, 1)], pull: false }];
    expect([answer(carriedOf(1, 4)).sent, answer(carriedOf(3)).sent, answer(carriedOf(1)).sent]).toEqual([
      back,
      back,
      [],
    ]);
    expect(answer(carriedOf(1)).state.hot).toEqual([hotOf(1, { unneeded: true }), hotOf(2)]);
  });
});
