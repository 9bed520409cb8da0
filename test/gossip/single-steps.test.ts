/** Single steps of a peer, at the limits of its rules. */
import { describe, expect, test } from 'vitest';
import type { GossipMessage } from '../../protocols/gossip/messages.ts';
import type { AgedMetadata, Metadata } from '../../protocols/gossip/metadata.ts';
import { peer } from '../../protocols/gossip/peer.ts';
import type { HotRumor, PeerState, PushSum, StoreEntry } from '../../protocols/gossip/state.ts';
import type { Activity, GossipOperation, GossipTypes } from '../../protocols/gossip/types.ts';
import { type Input, SECOND, startOf, stepOf } from '../../sim/index.ts';
import { FIRST } from '../support/protocols/news/harness.ts';
import { configOf, contextOf } from './setting.ts';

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
const timer = (kind: Activity | 'suspect'): Input<GossipTypes> => ({ kind: 'timer', timer: { kind } });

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

describe('the failure detector', () => {
  const store = [entryOf(1, 10 * SECOND), entryOf(2, 10 * SECOND - 1), entryOf(3, SECOND)];

  test('suspects at the deadline, and waits for the next one', () => {
    const { state, timers } = take({ suspicion: '10s' }, { store }, timer('suspect'));
    expect([state.suspects, timers]).toEqual([[{ origin: 1, sinceUs: NOW }], ['suspect 1']]);
  });

  test('that is switched off changes no suspicions', () => {
    expect(take({}, { store }, timer('suspect'))).toMatchObject({ isSame: true, effects: [] });
    const suspects = [{ origin: 2, sinceUs: 0 }];
    expect(take({}, { suspects }, got({ kind: 'metadata', carried: carriedOf(1) })).state.suspects).toBe(suspects);
  });
});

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

describe('push-sum', () => {
  const PART: PushSum = { sum: 0, weight: 1, before: 0, hasNews: true, unchanged: 1, rounds: 4 };
  const round = (some: Partial<PushSum>, stop = 'rounds') =>
    take({ pushSum: { every: '1s', stop } }, { pushSum: { ...PART, ...some } }, timer('share'));

  test.each<readonly [Partial<PushSum>, string, number]>([
    [{ sum: 0.9e-10 }, 'rounds', 2],
    [{ sum: 1e-10 }, 'rounds', 0],
    [{ sum: -1e-10 }, 'rounds', 0],
    [{ rounds: 0 }, 'rounds', 1],
    [{ rounds: 1, hasNews: false }, 'rounds', 2],
    [{ hasNews: false }, 'arrivals', 1],
    [{}, 'arrivals', 2],
    [{}, 'never', 1],
  ])('with %j and the rule %s has %i rounds without a change', (some, stop, unchanged) => {
    expect(round(some, stop).state.pushSum).toMatchObject({ unchanged, hasNews: false });
  });

  test('stops after three such rounds, and then does nothing', () => {
    expect(round({ unchanged: 2 })).toMatchObject({ sent: [], timers: [], notes: [{ kind: 'stopped', rounds: 4 }] });
    expect(round({ unchanged: 3 })).toMatchObject({ isSame: true, effects: [] });
  });

  test('keeps a weight that is too small to share', () => {
    expect(round({ weight: 1e-250 }).sent).toEqual([{ kind: 'share', sum: 0, weight: 0.5e-250 }]);
    expect(round({ weight: 0.9e-250 })).toMatchObject({ sent: [], timers: ['share 1000000'], isSame: false });
  });

  test('that is switched off ignores its inputs', () => {
    const inputs = [timer('share'), got({ kind: 'share', sum: 1, weight: 1 }), asked({ kind: 'estimate' })];
    expect(inputs.map((input) => take({}, {}, input))).toMatchObject(Array(3).fill({ isSame: true, effects: [] }));
  });
});
