import { describe, expect, test } from 'vitest';
import type { GossipMessage } from '../../../../protocols/gossip/messages.ts';
import type { AgedMetadata, Metadata } from '../../../../protocols/gossip/metadata.ts';
import { peer } from '../../../../protocols/gossip/peer.ts';
import type { PeerState, StoreEntry } from '../../../../protocols/gossip/state.ts';
import type { Activity, GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Action, type Input, MINUTE, SECOND, type Selector, startOf, stepOf } from '../../../../sim/index.ts';
import { FIRST } from '../../../support/protocols/news/harness.ts';
import { configOf, contextOf } from '../context.ts';
import { run } from '../runs.ts';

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

const got = (message: GossipMessage): Input<GossipTypes> => ({ kind: 'datagram', from: 3, message, group: null });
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

const only = (name: string): Selector => [{ kind: 'name', name }];
const crash = (name: string, restartAfterUs: number | null = null): Action => ({
  kind: 'crash',
  who: only(name),
  restartAfterUs,
  guard: false,
});

/** A script of actions, each at a second. */
const script = (lines: readonly (readonly [number, Action])[]) =>
  lines.map(([atS, action]) => ({ atUs: Math.round(atS * SECOND), action }));

describe('failure detection', () => {
  // Each peer hears of the other every 10 s; n1's last heartbeat left at 50 s, the time-out is 25 s, the way takes
  // 0.1 s.
  const parts = {
    nodes: 2,
    durationUs: 2 * MINUTE,
    settings: { t1: '10s', t2: '10s', t3: '1d', phase: 'together', suspicion: '25s', expiry: 'never' },
    network: { latency: { kind: 'constant', us: 100_000 } },
  } as const;

  test('a dead peer is suspected a time-out after its last heartbeat arrived', () => {
    const { summary } = run({ ...parts, actions: script([[57, crash('n1')]]) });
    expect(summary).toMatchObject({
      detections: 1,
      'mean detection time': 18.1 * SECOND,
      'shortest detection time': 18.1 * SECOND,
      'longest detection time': 18.1 * SECOND,
      'false suspicions': 0,
    });
  });

  test('a live peer behind a partition is suspected falsely, until a new version arrives', () => {
    const isolate: Action = { kind: 'isolate', who: only('n1'), answers: false, forUs: 35 * SECOND };
    const { summary } = run({ ...parts, actions: script([[57, isolate]]) });
    // Both suspect each other at 75.1 s; the heartbeats of 100 s arrive at 100.1 s.
    expect(summary).toMatchObject({ detections: 0, 'false suspicions': 2, 'mean mistake time': 25 * SECOND });
    expect(summary['false suspicion rate']).toBeCloseTo(2 / 240, 6);
  });
});
