/** What a picture says about a fault and its repair is true, in runs with all kinds of faults. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { isFull } from '../../support/long.ts';
import { focusOn } from '../../support/protocols/scenarios.ts';
import { chordOracle } from './chord.ts';
import type { Claim } from './claims.ts';
import { EXPIRY_S, gossipOracle, SUSPICION_S } from './gossip.ts';
import { indexOracle, newsOracle } from './servers.ts';

const GOSSIP = { t1: '3s', t2: '1s', t4: '1s', suspicion: `${SUSPICION_S}s`, expiry: `${EXPIRY_S}s` };

/** `sometimes` lists the statements that some run must reach. */
const SYSTEMS = [
  {
    system: 'chord',
    variants: ['paper', 'correct', 'described'],
    configs: [{ idBits: 12, successors: 3, stabilize: '2s', files: { perPeer: 6 } }],
    victims: ['n0', 'n1', 'any 2'],
    createOracle: chordOracle,
    sometimes: ['number of keys', 'wrong', 'fixed', 'predecessor of no member'],
  },
  {
    system: 'gossip',
    configs: [{ strategy: 'push-pull' }, { strategy: 'rumor' }, { strategy: 'rumor', publishers: 1 }, {}].map(
      (own) => ({ ...GOSSIP, ...own }),
    ),
    victims: ['n0', 'n1', 'any 2'],
    createOracle: gossipOracle,
    sometimes: [
      'told',
      'trusts it',
      'suspects it, but uses its list',
      'forgot it',
      'time left',
      'still known',
      'forgotten',
      'susceptible',
    ],
  },
  {
    system: 'news',
    configs: [{ areas: ['art', 'sport'], agents: 2, services: 2, replicas: 1, standby: true, healthEvery: '2s' }],
    victims: ['primary', 'commission1', 'commission2-1', 'standby', 'agent1', 'any 3'],
    createOracle: newsOracle,
    sometimes: ['no primary', 'took over', 'no service', 'served'],
  },
  {
    system: 'supernode',
    configs: [{ supernodes: 3 }],
    workload: { search: { rate: '2/s' } },
    victims: ['supernode-1', 'supernode-2', 'any 2'],
    createOracle: indexOracle,
    sometimes: ['all registered', 'not registered'],
  },
  {
    system: 'superpeer',
    configs: [{ superpeers: 3 }],
    victims: ['superpeer-1', 'superpeer-2', 'any 2'],
    createOracle: indexOracle,
    sometimes: ['all registered'],
  },
];

const FAULTS = [
  (nodes) => ({ crash: nodes }),
  (nodes, time) => ({ crash: { nodes, restart: `after ${time}` } }),
  (nodes, time) => ({ pause: { nodes, for: time } }),
  (nodes, time) => ({ partition: { between: [nodes, 'rest'], for: time } }),
  (_, time) => ({ partition: { between: ['any 50%', 'rest'], for: time } }),
  (_, time) => ({ skew: { nodes: 'any 50%', by: time } }),
  (_, time) => ({ skew: { nodes: 'any 50%', by: `-${time}`, drift: 200_000 } }),
];

function drawScenarios({ system, variants = ['hardened', 'described'], configs, victims, workload }) {
  const seconds = (min: number, max: number) => fc.integer({ min, max }).map((each) => `${each}s`);
  const fault = (kinds) =>
    fc
      .tuple(seconds(4, 20), fc.constantFrom(...kinds), fc.constantFrom(...victims), seconds(1, 12))
      .map(([at, create, nodes, time]) => ({ at, ...create(nodes, time) }));
  const drawn = fc.record({
    seed: fc.nat(999),
    variant: fc.constantFrom(...variants),
    config: fc.constantFrom(...configs),
    faults: fc.tuple(fault(FAULTS.slice(0, 2)), fault(FAULTS), fault(FAULTS)),
  });
  return drawn.map((own) =>
    JSON.stringify({ system, nodes: 8, duration: '36s', network: { latency: '30ms' }, workload, ...own }),
  );
}

test.each(SYSTEMS)('$system', async (row) => {
  const checked = new Set<string>();
  const property = fc.property(drawScenarios(row), (text) => {
    const simulation = new Simulation(loadText(text).plan);
    const { world, plan } = simulation;
    const oracle = row.createOracle(world);
    for (let frame = 0; simulation.step();) {
      oracle.watch?.();
      if (world.nowUs < (0.1 + 0.4 * frame) * SECOND) continue;
      const recent = { sinceUs: world.nowUs - SECOND, reacted: new Set([0, 1, 2]), inSteps: [] };
      const selected = [null, 0, 1][frame++ % 3];
      const scene = plan.system.scene(world, simulation.judged, focusOn(world, { selected, recent }));
      const claim: Claim = (kind, isTrue) => {
        checked.add(kind);
        if (!isTrue) expect.fail(`"${kind}" is false at ${world.nowUs} µs: ${scene.facts?.map(plainText).join('; ')}`);
      };
      oracle.check(scene, claim);
    }
  });
  await fc.assert(property, { numRuns: isFull ? 100 : 10, plugins: [fc.unbiased()], endOnFailure: true });
  expect([...checked]).toEqual(expect.arrayContaining(row.sometimes));
});
