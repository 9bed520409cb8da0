/** By when all peers should know an update, for each strategy and shape of the network. */
import { describe, expect, test } from 'vitest';
import {
  ceilLog2,
  lnAtMost,
  spreadByCyclesUs,
  spreadByForwardingUs,
  spreadByHopsUs,
} from '../../../../protocols/gossip/setup/bounds.ts';
import { formatDuration } from '../../../../sim/index.ts';
import { SECOND } from '../../../../sim/protocol.ts';
import { configOf } from '../context.ts';

const STRATEGIES = ['described', 'push', 'pull', 'push-pull', 'rumor'];

test('the time limit for each topology and strategy', () => {
  const rows = ['full', 'ring', 'line'].flatMap((topology) =>
    STRATEGIES.map((strategy) => {
      const settings = { strategy, topology, t2: '1s', t3: '2s', slack: '0s' };
      return `${topology} ${strategy}: ${formatDuration(configOf({ nodes: 9, settings }).spreadBoundUs)}`;
    }),
  );
  expect(rows).toMatchInlineSnapshot(`
    [
      "full described: 2m9.457s",
      "full push: 39.95s",
      "full pull: 39.95s",
      "full push-pull: 23.361s",
      "full rumor: 39.95s",
      "ring described: 1h31m8.467s",
      "ring push: 5m41.779s",
      "ring pull: 5m41.779s",
      "ring push-pull: 5m41.779s",
      "ring rumor: 5m41.779s",
      "line described: 1h31m8.467s",
      "line push: 5m41.779s",
      "line pull: 5m41.779s",
      "line push-pull: 5m41.779s",
      "line rumor: 5m41.779s",
    ]
  `);
});

describe('bounds', () => {
  test.each([
    [1, 0],
    [2, 1],
    [3, 2],
    [4, 2],
    [5, 3],
    [1000, 10],
    [1024, 10],
    [1025, 11],
  ])('ceilLog2(%i) = %i', (n, log) => {
    expect(ceilLog2(n)).toBe(log);
    expect(lnAtMost(n)).toBeGreaterThanOrEqual(Math.log(n));
  });

  const base = { peers: 16, t2Us: 2 * SECOND, t3Us: 2 * SECOND, fanout: 1, loss: 0 };
  // (n − 1) (t2 ln 2 + (2 ln n + ln 10⁶)/(1/t2 + 1/(2 t3))) with ln 16 = 4 · 0.6932: 15 · (1.3864 + 19.3612 / 0.75) s.
  test('of forwarding, by hand', () => {
    expect(spreadByForwardingUs(base) / SECOND).toBeCloseTo(408.02, 1);
  });

  // t2 (log2 n + ln n + 2 (ln n + ln 10⁶)) = 2 · (4 + 2.7728 + 2 · (2.7728 + 13.8156)) s.
  test('of cycles, by hand', () => {
    expect(spreadByCyclesUs(base, 1) / SECOND).toBeCloseTo(79.9, 1);
  });

  // With k of n informed, each other peer learns in a cycle if it pulls from one of them, or one pushes to it.
  // The chain takes these events as independent, and gives the chance that some peer still lacks the version.
  test.each([2, 3, 8, 64].flatMap((peers) => [0, 0.2].map((loss) => [peers, loss])))(
    'of push-pull is missed once in a million at most, by a Markov chain of %d peers with loss %d',
    (peers, loss) => {
      const q = (1 - loss) ** 3;
      const cycles = spreadByCyclesUs({ ...base, peers, loss }, 3, 2) / base.t2Us;
      let chances = Array.from({ length: peers + 1 }, (_, k) => Number(k === 1));
      for (let cycle = 1; cycle <= cycles; cycle++) {
        const next = chances.map(() => 0);
        for (const [k, chance] of chances.entries()) {
          const misses = (1 - (q * k) / (peers - 1)) * (1 - q / (peers - 1)) ** k;
          for (let more = 0, ways = 1; k + more <= peers; ways *= (peers - k - more) / (more + 1), more++)
            next[k + more] += chance * ways * (1 - misses) ** more * misses ** (peers - k - more);
        }
        chances = next;
      }
      expect(chances[peers]).toBeGreaterThan(1 - 1e-6);
      expect(chances[peers]).toBeLessThan(1 + 1e-9);
    },
  );

  // 2 × 5 + 8 × (2 ln 8 + ln 10⁶) successes, each of which takes three periods among three neighbours.
  test('of hops, by hand', () => {
    const setting = { peers: 8, t2Us: 10_000, t3Us: 1, fanout: 1, loss: 0 };
    expect(spreadByHopsUs(setting, { hops: 5, neighbours: 3 }, 10_000, 1)).toBeCloseTo(3 * 1_537_984, -1);
  });

  test('grow with peers, periods and loss, and shrink with the fanout', () => {
    for (const bound of [spreadByForwardingUs, (setting: typeof base) => spreadByCyclesUs(setting, 3)]) {
      expect(bound({ ...base, peers: 64 })).toBeGreaterThan(bound(base));
      expect(bound({ ...base, t2Us: 3 * SECOND })).toBeGreaterThan(bound(base));
      expect(bound({ ...base, loss: 0.3 })).toBeGreaterThan(bound(base));
    }
    expect(spreadByForwardingUs({ ...base, t3Us: 3 * SECOND })).toBeGreaterThan(spreadByForwardingUs(base));
    expect(spreadByForwardingUs({ ...base, fanout: 2 })).toBeLessThan(spreadByForwardingUs(base));
  });
});
