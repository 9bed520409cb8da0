import { expect, test } from 'vitest';
import { Stream } from '../../../../sim/random/stream.ts';
import { runText } from '../../../support/load-text.ts';

const PEERS = 64;

/** Each peer calls a random other one in each round, at its own offset. Returns when half of them know the rumor. */
function modelRoundsToHalf(phase: string, random: Stream): number {
  const offsets = Array.from({ length: PEERS }, () => (phase === 'random' ? (random.int(1e6) + 1) / 1e6 : 1));
  offsets.sort((a, b) => a - b);
  const informedAt = new Map([[random.int(PEERS), 0]]);
  for (let round = 0; ; round++) {
    for (const [peer, offset] of offsets.entries()) {
      const now = round + offset;
      const partner = (peer + 1 + random.int(PEERS - 1)) % PEERS;
      if ((informedAt.get(peer) ?? now) < now && !informedAt.has(partner)) informedAt.set(partner, now);
      if (informedAt.size === PEERS / 2) return now;
    }
  }
}

function mean(runs: number, measure: (seed: number) => number): number {
  return Array.from({ length: runs }, (_, seed) => measure(seed + 1)).reduce((a, b) => a + b) / runs;
}

test.each(['random', 'together'])(
  'a push rumor with `phase: %s` is as fast as a plain model of that phase',
  (phase) => {
    const simulated = mean(30, (seed) => {
      const simulation = runText(`
system: gossip
seed: ${seed}
nodes: ${PEERS}
duration: 9s
config: { strategy: rumor, rumor: { response: blind, k: 20 }, t2: 1s, publishers: 1, updates: once, phase: ${phase} }
network: { latency: 1ms }`);
      return simulation.plan.system.summary(simulation.summary())['rounds to 50%'];
    });
    const expected = mean(500, (seed) => modelRoundsToHalf(phase, new Stream(seed)));
    // Three standard errors. The two phases differ by two rounds.
    expect(Math.abs(simulated - expected)).toBeLessThan(0.35);
  },
);
