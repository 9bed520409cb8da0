// Demers et al., PODC 1987, section 1.3: when few sites are left that do not know an update, pull is much faster than push.
import { expect, test } from 'vitest';
import { gossip } from '../../protocols/gossip/index.ts';
import { planOf, SECOND, Simulation } from '../../sim/index.ts';
import { isLong } from '../support/long.ts';

const SITES = 10_000;
const CYCLES = 20;
const ONE_UPDATE = { publishers: 1, t1: '1d', t2: '1s', phase: 'together', expiry: 'never', suspicion: 'never' };

/** The share of the sites that do not know the update of n0 after each cycle. */
function ignorant(strategy: string, seed: number): readonly number[] {
  const settings = { ...ONE_UPDATE, strategy };
  const durationUs = CYCLES * SECOND;
  const network = { roundUs: SECOND };
  const plan = planOf(gossip, { nodes: SITES + 1, seed, durationUs, sampleUs: durationUs, settings, network });
  const simulation = new Simulation(plan);
  return Array.from({ length: CYCLES }, (_, cycle) => {
    simulation.runUntil((cycle + 1) * SECOND);
    const others = Array.from({ length: SITES }, (_, index) => simulation.world.process(index + 1).state);
    return others.filter(({ store }) => store.length === 0).length / SITES;
  });
}

test.runIf(isLong).each([
  ['pull', 'p²', (p: number) => p * p],
  ['push', 'about p e^(p − 1)', (p: number) => p * Math.exp(p - 1)],
])('of a share p of ignorant sites, a cycle of %s leaves %s', (strategy, _, left) => {
  let [found, expected] = [0, 0];
  for (let seed = 1; seed <= 3; seed++) {
    let before = 1;
    for (const after of ignorant(strategy, seed)) {
      if (before > 0.02 && before < 0.3) {
        found += after;
        expected += left(before);
      }
      before = after;
    }
  }
  expect(found / expected).toBeCloseTo(1, 1);
});
