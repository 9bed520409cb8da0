import { describe, expect, test } from 'vitest';
import { drawOtherPeer, drawOtherPeers } from '../../../protocols/gossip/partners.ts';
import type { Random } from '../../../sim/index.ts';
import { NO_PROCESS } from '../../../sim/protocol.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { fc, test as property } from '../../support/property.ts';
import { configOf, contextOf, drawing } from './context.ts';

describe('partners', () => {
  test('with two peers there is one partner, and none if it is excluded', () => {
    const ctx = contextOf(configOf({ nodes: 2 }), 1, 0, new Stream(7));
    expect(drawOtherPeer(ctx)).toBe(0);
    expect(drawOtherPeer(ctx, 0)).toBe(NO_PROCESS);
    expect(drawOtherPeers(ctx, 3)).toEqual([0]);
    expect(drawOtherPeers(ctx, 1, 0)).toEqual([]);
  });

  property.prop([fc.nat(9), fc.integer({ min: -1, max: 9 }), fc.integer({ min: 1, max: 12 }), fc.nat()])(
    'several are different ones',
    (self, except, count, seed) => {
      const ctx = contextOf(configOf({ nodes: 10 }), self, 0, new Stream(seed));
      const drawn = drawOtherPeers(ctx, count, except);
      const eligible = 10 - 1 - (except >= 0 && except !== self ? 1 : 0);
      expect(drawn).toHaveLength(Math.min(count, eligible));
      expect(new Set(drawn).size).toBe(drawn.length);
      expect(drawn).not.toContain(self);
      expect(drawn).not.toContain(except);
    },
  );
});

describe('partners, with given draws', () => {
  const contextAt = (self: number, nodes: number, random: Random) => contextOf(configOf({ nodes }), self, 0, random);

  test.each([
    [2, NO_PROCESS, [0, 1, 3, 4]],
    [2, 2, [0, 1, 3, 4]],
    [2, 0, [1, 3, 4]],
    [0, 4, [1, 2, 3]],
    [2, 5, [0, 1, 3, 4]],
    [5, NO_PROCESS, [0, 1, 2, 3, 4]],
  ])('of peer %i among five, without %i, are %j', (self, except, partners) => {
    const random = drawing(...partners.keys());
    expect(partners.map(() => drawOtherPeer(contextAt(self, 5, random), except))).toEqual(partners);
    expect(new Set(random.ranges)).toEqual(new Set([partners.length]));
  });

  test('need no draw if only one is left', () => {
    const random = drawing();
    expect(drawOtherPeer(contextAt(0, 3, random), 1)).toBe(2);
    expect(random.ranges).toEqual([]);
  });
});
