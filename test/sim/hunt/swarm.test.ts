/** A swarm's scenarios: right, within what the scenario allows, and one for each seed. */
import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { planFromRaw, runScenario } from '../../../sim/hunt/run.ts';
import { createHuntBase, latencyRange, scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import { SECOND } from '../../../sim/index.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import {
  durationText,
  entriesOf,
  isRawMap,
  type RawMap,
  readDuration,
  scenarioYaml,
} from '../../../sim/scenario/raw.ts';
import { hunted, plainOf, planOf, scenario, systems } from '../../support/cli/commands.ts';
import { SYSTEMS } from '../../support/load-text.ts';
import { eachNth } from '../../support/long.ts';

const files = readdirSync(new URL('../../../scenarios/hunt', import.meta.url)).map((name) => `hunt/${name}`);
const SEEDS = Array.from({ length: 25 }, (_, i) => String(i));

const TEXT = `
system: gossip
nodes: 6
duration: 10m
seed: 5
config: { t2: 2s }
network: { latency: { exponential: 40ms }, loss: 10% }
churn: { joins: 0.1/s, crashes: 0.1/s, until: 5m }
workload:
  - whoHas: { rate: 1/s }
  - addFile: { rate: 0.1/s }
faults:
  - { at: 1m, crash: { nodes: any 3, restart: after 30s } }
  - { at: 2m, degrade: { loss: 50%, for: 1m } }
  - { rate: 1/min, until: 5m, pause: { nodes: any, for: 10s } }
expect:
  - no zombie: always
  - all up to date: stable within 4m of the last fault
hunt:
  nodes: [3, 9]
  rates: [0.5, 2]
  vary: { config.t2: [1s, 2s, 7s], config.files: [1, 2] }
`;

describe.each(eachNth(5, files))('%s', (file) => {
  test('makes scenarios that are right, each of them also as a text', () => {
    const base = hunted(scenario(file));
    for (const seed of SEEDS) {
      const drawn = scenarioForSeed(base, seed, systems);
      const plan = planOf(drawn);
      expect(plan.seed).toBe(seed);
      const text = scenarioYaml(drawn, ['Shows: a test']);
      const loaded = loadScenario(text, { file, systems });
      if (!loaded.ok) throw new Error(`${text}\n${JSON.stringify(loaded.problems)}`);
      const { place: _, ...first } = { ...loaded.plan, place: null };
      expect(JSON.stringify(unplaced(first))).toBe(JSON.stringify(unplaced(plan)));
    }
  });

  test('ends all faults before the quiet phase', () => {
    const base = hunted(scenario(file));
    expect(base.untilUs).toBeLessThan(base.durationUs);
    for (const seed of SEEDS) {
      const { actions, churn, faultRates } = planOf(scenarioForSeed(base, seed, systems));
      for (const { atUs, action } of actions) {
        const lastsUs =
          ('forUs' in action ? action.forUs : 'restartAfterUs' in action ? action.restartAfterUs : 0) ?? 0;
        expect(atUs + lastsUs).toBeLessThanOrEqual(base.untilUs + 1);
      }
      for (const { untilUs } of [...churn, ...faultRates]) expect(untilUs).toBeLessThanOrEqual(base.untilUs);
    }
  });
});

/** Where something stood in a file does not matter here. */
function unplaced(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unplaced);
  if (typeof value !== 'object' || value === null || typeof value === 'function') return value;
  const entries = Object.entries(value).filter(([key]) => key !== 'place' && key !== 'system');
  return Object.fromEntries(entries.map(([key, entry]) => [key, unplaced(entry)]));
}

describe('a swarm', () => {
  const base = hunted(TEXT);
  const drawn = SEEDS.map((seed) => scenarioForSeed(base, seed, systems));

  test('is the same for the same seed, and another for another', () => {
    expect(SEEDS.map((seed) => scenarioForSeed(base, seed, systems))).toEqual(drawn);
    expect(new Set(drawn.map((plain) => JSON.stringify({ ...plain, seed: 0 }))).size).toBe(SEEDS.length);
  });

  test('keeps the fixed parts', () => {
    for (const plain of drawn) {
      expect(plain.expect).toEqual(plainOf(TEXT).expect);
      expect(plain.duration).toBe('10m');
      expect(plain.hunt).toEqual({ nodes: [3, 9] });
    }
  });

  test('stays within the limits of the scenario, and uses all of the range', () => {
    const values = (read: (plain: RawMap) => unknown) =>
      new Set(drawn.map((plain) => JSON.stringify(read(plain) ?? null)));
    expect([...values((plain) => plain.nodes)].map(Number).every((nodes) => nodes >= 3 && nodes <= 9)).toBe(true);
    expect(values((plain) => plain.nodes).size).toBeGreaterThan(3);
    expect(values((plain) => (plain.config as RawMap).t2)).toEqual(new Set(['"1s"', '"2s"', '"7s"']));
    expect(values((plain) => (plain.config as RawMap).files)).toEqual(new Set(['1', '2']));
    for (const plain of drawn) expect(Number((plain.network as RawMap).loss)).toBeLessThanOrEqual(0.1);
    // Of faults, churn and workload each is left out now and then, and there now and then.
    for (const key of ['crash', 'degrade', 'pause']) {
      const has = drawn.filter((plain) => entriesOf(plain, 'faults').some((fault) => key in fault)).length;
      expect(has, key).toBeGreaterThan(2);
      expect(has, key).toBeLessThan(SEEDS.length);
    }
    for (const plain of drawn) {
      expect(entriesOf(plain, 'faults').length + entriesOf(plain, 'churn').length).toBeGreaterThan(0);
      expect(entriesOf(plain, 'workload').length).toBeGreaterThan(0);
      for (const { degrade } of entriesOf(plain, 'faults')) {
        if (!isRawMap(degrade)) continue;
        expect(Number(degrade.loss)).toBeLessThanOrEqual(0.5);
        expect(readDuration(degrade.for)).toBeLessThanOrEqual(60_000_000);
      }
    }
  });

  test('of a scenario that expects nothing wants everything to hold in the end, and its clients quiet then', () => {
    const open = hunted(
      'system: gossip\nduration: 10m\nworkload: [ { whoHas: { rate: 1/s } } ]\nfaults: [ { at: 1m, crash: n1 } ]',
    );
    const names = entriesOf(open.scenario, 'expect').flatMap((entry) => Object.keys(entry));
    expect(names).toEqual(Object.keys(systems.get('gossip')?.properties ?? {}));
    for (const seed of SEEDS) {
      const [load] = entriesOf(scenarioForSeed(open, seed, systems), 'workload');
      expect((load.whoHas as RawMap).until).toBe('6m');
    }
  });
});

describe('a hunt through hardened gossip finds the flaw that is not mended', () => {
  test.each([
    ['ageTravels', 'no zombie'],
    ['incarnations', 'restarts heard'],
    ['deathCertificates', 'no flicker'],
    ['answersBoundAge', 'no stale names'],
  ])('%s off: %s', (trait, property) => {
    const base = hunted(`${scenario('hunt/gossip-hardened.yaml')}\ntraits: { ${trait}: false }\n`);
    const isFound = SEEDS.some((seed) =>
      runScenario(scenarioForSeed(base, seed, systems), { systems, toTheEnd: true }).failures.some(
        (failure) => failure.property === property,
      ),
    );
    expect(isFound).toBe(true);
  });
});

test.each([
  [0, '0s'],
  [1, '1us'],
  [1_500_000, '1.5s'],
  [61_000_001, '61.000001s'],
  [3_600_000_000, '1h0m0s'],
])('%i us is written %s, and read again', (us, text) => {
  expect(durationText(us)).toBe(text);
  expect(readDuration(text)).toBe(us);
});

test('regions decide all latencies, whatever `hunt:` says', () => {
  const settings = { latency: [1, 2] as [number, number] };
  expect([latencyRange({ regions: {} }, settings), latencyRange({}, settings)]).toEqual([null, [1, 2]]);
});

const scenarioOf = (keys: string) => plainOf(`{ system: greeters, duration: 10s, nodes: 2, ${keys} }`);

describe('faults', () => {
  function drawn(keys: string, seed = '1'): readonly RawMap[] {
    const scenario = scenarioOf(keys);
    return entriesOf(
      scenarioForSeed(createHuntBase(scenario, planFromRaw(scenario, SYSTEMS)), seed, SYSTEMS),
      'faults',
    );
  }

  test.each([
    ['crash: any', '6s'],
    ['crash: { nodes: any }', '6s'],
    ['crash: { nodes: any, restart: after 2s }', '4s'],
    ['isolate: { nodes: any, for: 1s }', '5s'],
  ])('by rate such as %s begin until %s', (fault, until) => {
    expect(drawn(`faults: { rate: 1/s, ${fault} }`).map((entry) => entry.until)).toEqual([until]);
  });

  test('that last longer than there is time begin at once', () => {
    const keys = 'hunt: { until: 1ms, faults: [ { up to: 3, isolate: { nodes: any, for: 1s } } ] }';
    expect(new Set(['1', '2', '3', '4'].flatMap((seed) => drawn(keys, seed).map(({ at }) => at)))).toEqual(
      new Set(['0s']),
    );
  });

  test('end at once if a deadline is longer than the run', () => {
    const scenario = scenarioOf(
      'faults: { at: 1s, crash: any }, expect: { all are up: stable within 5s of the last fault }',
    );
    const plan = planFromRaw(scenario, SYSTEMS);
    expect(
      [4, 5, 6].map((seconds) => createHuntBase(scenario, { ...plan, durationUs: seconds * SECOND }).untilUs),
    ).toEqual([0, 0, SECOND]);
  });
});
