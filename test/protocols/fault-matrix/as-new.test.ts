// Sequences of faults that easily leave lasting damage, and that random cases seldom reach.

import { expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { findLastingDamage, SYSTEMS } from './as-new.ts';

function run(scenario: string): Simulation {
  const simulation = new Simulation(loadText(`{ ${scenario} }`).plan, { gauges: false });
  simulation.run();
  return simulation;
}

const restart = (node: string, atS: number, after: string) =>
  `{ at: ${atS}s, crash: { nodes: ${node}, restart: after ${after} } }`;
const partition = (nodes: string, atS: number, time: string) =>
  `{ at: ${atS}s, partition: { between: [ '${nodes}', rest ], for: ${time} } }`;

/** With this period, a minute has as many probes as 100 minutes have by default. */
const FAST_PROBES = 'idBits: 8, reunite: 100ms';

test.each([
  ['a restart of the only bootstrap peer', `nodes: 1, faults: [ { at: 10s, join: 5 }, ${restart('n0', 12, '10s')} ]`],
  ['a long partition', `nodes: 6, config: { ${FAST_PROBES} }, faults: ${partition('0-2', 10, '90s')}`],
  [
    'a long partition of the variant `correct`',
    `variant: correct, nodes: 6, config: { ${FAST_PROBES}, successors: 3 }, faults: ${partition('0-2', 10, '90s')}`,
  ],
  [
    'two partitions with different sides',
    `nodes: 6, seed: 5, config: { ${FAST_PROBES} },
     faults: [ ${partition('0-1', 10, '30s')}, { at: 40s, isolate: { nodes: '0-2', for: 80s } } ]`,
  ],
  [
    'a rolling restart during a partition',
    `nodes: 6, config: { reunite: 2s },
     faults: [ ${partition('0-2', 1, '130s')}, ${[0, 1, 2, 3, 4, 5].map((i) => restart(`n${i}`, 30 + 15 * i, '5s'))} ]`,
  ],
])('Chord forms one ring after %s', (_, scenario) => {
  const isIdeal = run(`system: chord, duration: 200s, ${scenario}, expect: { ideal pointers: stable by 200s }`)
    .monitors[0].holds;
  expect(isIdeal).toBe(true);
});

test('the cost of probing dead peers has a limit, however many have died', () => {
  const countLateMessages = (dead: number) => {
    const visit = (i: number) => `{ at: ${4 * i}s, join: { name: v${i} } }, { at: ${4 * i + 2}s, crashHost: v${i} }`;
    const { plan } = loadText(`{ system: chord, nodes: 1, duration: 5m, config: { stabilize: 500ms, reunite: 1s },
      faults: [ ${Array.from({ length: dead }, (_, i) => visit(i))} ] }`);
    const simulation = new Simulation(plan, { gauges: false });
    simulation.runUntil(240 * SECOND);
    const before = simulation.counters.sent;
    simulation.run();
    return simulation.counters.sent - before;
  };
  expect(countLateMessages(48)).toBeLessThan(1.2 * countLateMessages(24));
});

test.each([
  ['the primary', '{ at: 10s, isolate: { nodes: second, for: 3s } }, { at: 40s, crash: primary }'],
  [
    'a standby that has restarted since',
    `{ at: 10s, pause: { nodes: first, for: 3s } }, ${restart('second', 15, '10ms')}, { at: 40s, crash: second }`,
  ],
])('news survives a crash after the arbiter has granted a late claim of %s', (_, faults) => {
  const { history } = run(`system: news, variant: hardened, duration: 80s, config: { areas: [ sport ] },
      participants: { ana: { subscriptions: [ sport ] }, first: { role: database }, second: { role: database } },
      faults: [ { at: 10s, pause: { nodes: arbiter, for: 10s } }, ${faults} ],
      script: [ { at: 60s, publish: { node: ana, area: sport, text: after } } ]`);
  expect(history.at(-1).judgement.verdict).toBe('correct');
});

const outage = (kind: string, nodes: string, forS: number, delayS: number, overlaps = false) => ({
  kind,
  nodes: nodes.split(' '),
  forS,
  delayS,
  overlaps,
});

test.each([
  {
    system: 'chord',
    after: 'overlapping restarts',
    seed: 650,
    outages: [
      outage('crash', 'pair-1 pair-2 peer-1 peer-2 peer-3 peer-4 peer-5 peer-6', 1.5, 0.25),
      outage('crash', 'pair-2 peer-2 peer-6', 20, 5, true),
      outage('crash', 'pair-1 pair-2 peer-1 peer-5 peer-6', 1.5, 2, true),
      outage('crash', 'pair-1 pair-2', 6, 1, true),
      outage('crash', 'pair-1 peer-2 peer-4', 2, 5),
    ],
  },
  {
    system: 'news',
    after: 'two pauses',
    seed: 408,
    outages: [
      outage(
        'pause',
        'database standby agent1 commission1 commission2 commission1-1 commission1-2 commission2-1 user-2',
        4,
        2,
      ),
      outage('pause', 'standby arbiter commission1-2', 1.5, 1),
    ],
  },
  {
    system: 'news',
    after: 'long delays',
    seed: 0,
    outages: [
      outage('delay', 'arbiter agent2 commission2 commission1-2 commission2-1 user-1 user-2', 0.25, 1),
      outage('delay', 'database standby arbiter agent1 commission1-1 commission2-1 user-3', 20, 0.25),
    ],
  },
])('$system is as good as new after $after', ({ system, seed, outages }) => {
  expect(findLastingDamage(SYSTEMS[system], seed, outages)).toBe(null);
});

test('the search for lasting damage finds the two rings of a Chord that never merges them', () => {
  const { scenario } = SYSTEMS.chord;
  const mutant = { ...SYSTEMS.chord, scenario: { ...scenario, config: { ...scenario.config, reunite: 'off' } } };
  const outages = [outage('partition', 'pair-1 pair-2 peer-1 peer-2', 30, 1)];
  expect(findLastingDamage(SYSTEMS.chord, 1, outages)).toBe(null);
  expect(findLastingDamage(mutant, 1, outages)).not.toBe(null);
});
