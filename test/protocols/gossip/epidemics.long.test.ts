// The textbook strategies in lock-step rounds, against what is published; `npm run papers` does it with many more runs.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import type { JudgeState } from '../../../protocols/gossip/judge/state.ts';
import { type GossipMessage, MESSAGES } from '../../../protocols/gossip/messages.ts';
import { viewWith } from '../../../protocols/gossip/show/view.ts';
import type { GossipTypes } from '../../../protocols/gossip/types.ts';
import { planOf, type RunSummary, SECOND, Simulation } from '../../../sim/index.ts';
import { isFull } from '../../support/long.ts';

/** One update, made by n0 at time 0. */
const ONE_UPDATE = { publishers: 1, t1: '1d', t2: '1s', phase: 'together', expiry: 'never', suspicion: 'never' };

type Settings = Readonly<Record<string, unknown>>;

function epidemic(settings: Settings, { nodes = 1000, seconds = 120, seed = 1 } = {}) {
  const simulation = new Simulation(
    planOf(gossip, {
      nodes,
      seed,
      durationUs: seconds * SECOND,
      sampleUs: 1000 * SECOND,
      settings: { ...ONE_UPDATE, ...settings },
      network: { roundUs: SECOND },
    }),
  );
  simulation.run();
  return { simulation, summary: gossip.summary?.(simulation.summary() as RunSummary<GossipTypes, JudgeState>) ?? {} };
}

/** Means over some runs. */
function means(settings: Settings, runs: number, seconds = 120): Readonly<Record<string, number>> {
  const sums: Record<string, number> = {};
  for (let seed = 0; seed < runs; seed++) {
    for (const [name, value] of Object.entries(epidemic(settings, { seconds, seed }).summary)) {
      sums[name] = (sums[name] ?? 0) + value / runs;
    }
  }
  return sums;
}

// Demers et al. 1987. The bands are those of the page, widened for the few runs by three standard errors.
describe.runIf(isFull)('rumor mongering', () => {
  test.each([
    { k: 1, residue: 0.18, traffic: 1.7, last: 16.8 },
    { k: 2, residue: 0.037, traffic: 3.3, last: 16.9 },
    { k: 3, residue: 0.011, traffic: 4.5, last: 17.4 },
  ])('table 1, push, feedback, counter, k = $k', ({ k, residue, traffic, last }) => {
    const runs = 40;
    const ours = means({ strategy: 'rumor', rumor: { k } }, runs);
    expect(Math.abs(ours.residue - residue)).toBeLessThan(
      0.05 * residue + (3 * Math.sqrt(residue / 1000)) / Math.sqrt(runs),
    );
    expect(Math.abs(ours['traffic per site'] - traffic)).toBeLessThan(0.06 + 0.04);
    expect(Math.abs(ours['t_last in rounds'] - last)).toBeLessThan(0.3 + 0.9);
  });

  test('table 2, push, blind, coin, k = 3', () => {
    const ours = means({ strategy: 'rumor', rumor: { response: 'blind', stop: 'coin', k: 3 } }, 30, 200);
    expect(ours.residue).toBeCloseTo(0.06, 1);
    expect(Math.abs(ours['traffic per site'] - 2.8)).toBeLessThan(0.15);
    expect(Math.abs(ours['t_last in rounds'] - 32)).toBeLessThan(4);
  });

  test('table 3, pull, feedback, counter, k = 1', () => {
    const ours = means({ strategy: 'rumor', rumor: { direction: 'pull', k: 1 } }, 10, 40);
    expect(Math.abs(ours.residue - 0.031)).toBeLessThan(0.008);
    expect(Math.abs(ours['traffic per site'] - 2.7)).toBeLessThan(0.1);
    expect(Math.abs(ours.t_ave / SECOND - 9.97)).toBeLessThan(1.2);
  });

  test('push and pull at once leaves out fewer than push with the same k', () => {
    const both = means({ strategy: 'rumor', rumor: { direction: 'push-pull', k: 1 } }, 5, 60);
    expect(both.residue).toBeLessThan(0.05);
    expect(both['t_last in rounds']).toBeLessThan(16);
  });

  test('it ends: no peer spreads the rumor any more, and the only timer left is the next version', () => {
    const { simulation } = epidemic({ strategy: 'rumor', rumor: { k: 3 } });
    expect(simulation.pendingEvents).toBe(1);
    expect(simulation.timersOf(0).map(({ timer }) => timer.kind)).toEqual(['look']);
    for (let address = 0; address < 1000; address++) expect(simulation.world.process(address).state.hot).toEqual([]);
  });

  test('a larger fanout is faster and sends more messages', () => {
    const one = means({ strategy: 'rumor', rumor: { k: 2 } }, 10);
    const three = means({ strategy: 'rumor', rumor: { k: 2 }, fanout: 3 }, 10);
    expect(three['t_last in rounds']).toBeLessThan(one['t_last in rounds'] - 4);
    expect(three['traffic per site']).toBeGreaterThan(one['traffic per site'] * 2);
  });
});

// Doerr and Künnemann 2014: between ⌊log2 n⌋ + ln n − 1.116 and ⌈log2 n⌉ + ln n + 2.765 rounds, for n = 1000.
test.runIf(isFull)('push reaches all in about log2 n + ln n rounds', () => {
  const ours = means({ strategy: 'push' }, 10, 40);
  expect(ours.residue).toBe(0);
  expect(ours['rounds to 100%']).toBeGreaterThan(9 + 6.9 - 1.116);
  expect(ours['rounds to 100%']).toBeLessThan(10 + 6.9 + 2.765);
});

describe('a peer that learns an update in one round spreads it from the next round on', () => {
  test.each<Settings>([
    { strategy: 'push' },
    { strategy: 'pull' },
    { strategy: 'push-pull' },
    { strategy: 'rumor', rumor: { direction: 'push', k: 2 } },
    { strategy: 'rumor', rumor: { direction: 'pull', k: 2 } },
    { strategy: 'rumor', rumor: { direction: 'push-pull', k: 2 } },
  ])('$strategy $rumor.direction', (settings) => {
    let told = 0;
    const simulation: Simulation<GossipTypes> = new Simulation(
      planOf(gossip, {
        nodes: isFull ? 256 : 64,
        durationUs: 40 * SECOND,
        settings: { ...ONE_UPDATE, ...settings },
        network: { roundUs: SECOND },
      }),
      {
        observer: {
          effect(sender, { kind, value }) {
            const carrying = kind === 'send' && MESSAGES[(value as GossipMessage).kind].purpose === 'metadata';
            if (!carrying || sender === 0) return;
            told++;
            const [entry] = simulation.world.process(sender).state.store;
            expect(entry.adoptedAtUs).toBeLessThan(simulation.nowUs);
          },
        },
      },
    );
    simulation.run();
    expect(told).toBeGreaterThan(30);
  });
});

test.runIf(isFull)('the curve of coverage is an S: slow, steep, slow', () => {
  const { simulation } = epidemic({ strategy: 'push' }, { seconds: 40 });
  const [update] = viewWith(simulation.world, simulation.judged as JudgeState, 0, []).updates;
  const afterUs = (share: number) => update.curve.find((point) => point.share === share)?.afterUs ?? Number.NaN;
  const [first, middle, end] = [afterUs(0.05), afterUs(0.95) - afterUs(0.05), afterUs(1) - afterUs(0.95)];
  expect(first).toBeGreaterThan(5 * SECOND);
  expect(middle).toBeLessThan(9 * SECOND);
  expect(end).toBeGreaterThan(3 * SECOND);
});

test.runIf(isFull)('twenty thousand peers can share one rumor', () => {
  const { summary, simulation } = epidemic({ strategy: 'rumor', rumor: { k: 1 } }, { nodes: 20_000, seconds: 60 });
  expect(summary.residue).toBeCloseTo(0.2, 1);
  expect(simulation.events).toBeLessThan(200_000);
});

const SITES = 10_000;
const CYCLES = 20;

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

test.runIf(isFull).each([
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
