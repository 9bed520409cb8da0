// What a report says of lookups and loads, on a ring that is small enough to count by hand.
import { expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { Simulation } from '../../sim/index.ts';
import { collectStatistics, lookUpMetric } from '../../sim/report/metrics.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';
import type { Statistic } from '../../sim/scenario/plan.ts';

function measured(text: string): (name: string, statistic?: Statistic) => number | null {
  const loaded = loadScenario(`system: chord\nduration: 2s\n${text}`, { file: 'a.yaml', systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  return (name, statistic) => lookUpMetric(collectStatistics(simulation), name, statistic ?? null).value;
}

test('stretch is the time of a lookup over the direct round trip', () => {
  const value = measured(`
config: { idBits: 8, ids: [10, 100, 200] }
network:
  latency: 20ms
  requests: { transport: udp }
  links: [{ between: ['10', '200'], latency: 5ms }]
script:
  - { at: 100ms, lookup: { node: '10', key: 150 } }
  - { at: 200ms, lookup: { node: '10', key: 50 } }`);
  // 10 asks 100, in 40 ms, and finds 200, which is 10 ms away. It knows the second answer itself.
  expect(value('lookup stretch', 'max')).toBe(4);
  expect(value('lookup stretch', 'min')).toBe(0);
});

test('stretch counts the distances of hosts', () => {
  // All in one line: 10 asks 100, in 40 ms, and finds 200, which is 80 ms away.
  const value = measured(`
config: { idBits: 8, ids: [10, 100, 200] }
network:
  latency: 0
  requests: { transport: udp }
  plane: { at: { '10': [0, 0], '100': [20ms, 0], '200': [40ms, 0] } }
script: { at: 100ms, lookup: { node: '10', key: 150 } }`);
  expect(value('lookup stretch', 'max')).toBe(0.5);
});

test('a peer without keys, and the largest load', () => {
  // The keys of a and b are 134 and 233.
  const value = measured(`
config: { idBits: 8 }
participants: { ana: { id: 0, files: [a, b] }, ben: { id: 20 }, cleo: { id: 30 }, dan: { id: 40 } }`);
  expect(value('keys per peer max')).toBe(2);
  expect(value('peers without keys')).toBe(0.75);
});
