import * as fc from 'fast-check';
import { eachLive } from 'peerscope/protocol';
import { chord, type GossipTypes, gossip, news } from 'peerscope/systems';
import { type CheckWithMemory, fuzz, simulate } from 'peerscope/test';
import { expect, test } from 'vitest';

fuzz('neighbours agree, and lookups are short', chord, {
  nodes: [16, 24],
  config: { successors: 3, stabilize: '2s' },
  faults: ['crash', 'join'],
  operations: { lookup: '1/s' },
  always: {
    // About results.
    'at most 6 hops': (world) => {
      const hops = world.ended().map(({ outcome }) => (outcome?.kind === 'found' ? outcome.route.hops : 0));
      return Math.max(...hops) <= 6 ? null : `a lookup took ${Math.max(...hops)} hops`;
    },
  },
  eventually: [
    'correct results',
    {
      // About states.
      'each successor points back': (world) =>
        eachLive(world, ({ state: { me, successors } }) => {
          const [successor] = successors;
          if (successor === undefined) return 'has not joined';
          const next = world.process(successor.address);
          return next.state.predecessor?.id === me.id ? null : `is not the predecessor of ${next.name}`;
        }),
    },
  ],
  runs: 5,
});

// In a system with several roles, `state.role` tells which fields a state has.
fuzz('gateways find their restarted replicas', news, {
  nodes: 2,
  config: { replicas: 2 },
  faults: [{ crash: { nodes: 'any 1 of node', restart: 'after 5s' } }],
  operations: { read: '2/s' },
  eventually: {
    'two replicas': (world) =>
      eachLive(world, ({ state }) =>
        state.role === 'gateway' && state.replicas.length !== 2 ? `knows ${state.replicas.length} replicas` : null,
      ),
  },
  runs: 5,
});

// About messages, with an assertion in place of a returned text.
fuzz('a peer gossips only with others', gossip, {
  nodes: [2, 5],
  duration: '20s',
  config: { strategy: 'push-pull', t1: '2s', t2: '1s' },
  faults: ['restart'],
  always: {
    'no message to oneself': (world) => {
      for (const { from, to, message } of world.inFlight()) expect(to, `receiver of ${message.kind}`).not.toBe(from);
    },
  },
  runs: 5,
});

// About change. The memory has the highest version of each peer, and begins anew in each run.
const versionNeverFalls: CheckWithMemory<GossipTypes, Readonly<Record<number, number>>> = {
  init: () => ({}),
  observe: (highest, seen) =>
    seen.kind === 'changed' && seen.after.own.version > (highest[seen.address] ?? -1)
      ? { ...highest, [seen.address]: seen.after.own.version }
      : highest,
  check: (world, highest) =>
    eachLive(world, ({ address, state: { own } }) =>
      own.version < (highest[address] ?? -1) ? `went back to version ${own.version}` : null,
    ),
};

fuzz('a peer counts its versions up', gossip, { nodes: 3, faults: ['pause'], always: { versionNeverFalls }, runs: 5 });

// To bound a metric, or to compare two settings on the same runs, use `simulate`.
test('push-pull spreads updates faster than push', () => {
  fc.assert(
    fc.property(fc.integer({ min: 8, max: 12 }), fc.nat(), (nodes, seed) => {
      const rounds = (strategy: 'push' | 'push-pull') =>
        simulate(gossip, { nodes, seed, duration: '1m', config: { strategy, t1: '10s', t2: '1s' } })
          .finish()
          .metric('rounds to 100%') ?? NaN;
      expect(rounds('push-pull')).toBeLessThan(rounds('push'));
    }),
    { numRuns: 5 },
  );
});
