/** One setting is one setting: a report names whatever else a key has changed, and each setting that it ignores. */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { add, SEEDS, start } from '../../support/laws/runs.ts';
import { drawCase, type LawScenario } from '../../support/laws/scenarios.ts';

/** Fields of a configuration that only restate `nodes`, or follow from `copiesPerFile` as asked. */
const RESTATES_NODES =
  /^(peers|started|publishers|nodes|users|directory|topology|catalogue|generated|requested|drawable|spreadBoundUs)$/;

const toKey = (field: string) => (field === 'expectsSlowLinks' ? 'transferTimeout' : field.replace(/Us$/, ''));

/** The keys of `config` that the processes of two runs see differently, although neither report says so. */
function listSilent(one: LawScenario, other: LawScenario, isMeant: (field: string) => boolean): readonly string[] {
  const runs = [one, other].map((scenario) => start(scenario).runUntil('1ms'));
  const [first, second] = runs.map(({ simulation }) => simulation.world.config as Record<string, unknown>);
  const named = runs.flatMap(({ report }) => report.scenario.derived ?? []).map(({ path }) => path);
  return Object.keys(first)
    .filter((field) => !isMeant(field) && !isDeepStrictEqual(first[field], second[field]))
    .map(toKey)
    .filter((key) => !named.includes(`config.${key}`));
}

describe.each(SEEDS.map((seed) => drawCase(seed)))('$scenario.system, seed $seed', ({ scenario, system }) => {
  const withNetwork = (more: object) => ({ ...scenario, network: { ...scenario.network, ...more } });

  test.each(
    Object.entries({
      nodes: { ...scenario, nodes: scenario.nodes + 80 },
      duration: { ...scenario, duration: '1h' },
      latency: withNetwork({ latency: '300ms' }),
      loss: withNetwork({ loss: '10%' }),
      bandwidth: withNetwork({ bandwidth: '100Gbit/s' }),
      'a link': withNetwork({ links: [{ between: ['0', 'all'], latency: '1s' }] }),
      'a join': add(scenario, 'faults', { at: '1s', join: 1 }),
      'a limit of bandwidth': add(scenario, 'faults', { at: '80s', degrade: { bandwidth: '100Gbit/s' } }),
      churn: add(scenario, 'churn', { joins: '1/min' }),
    }),
  )('%s changes no other setting silently', (what, changed) => {
    expect(listSilent(scenario, changed, (field) => what === 'nodes' && RESTATES_NODES.test(field))).toEqual([]);
  });

  test.each(Object.entries(system.others))('%s: %j changes no other setting silently', (key, value) => {
    const changed = { ...scenario, config: { ...scenario.config, [key]: value } };
    const isMeant = (field: string) => field.startsWith(key) || /^(ringSize|spreadBoundUs)$/.test(field);
    expect(listSilent(scenario, changed, isMeant)).toEqual([]);
  });
});

// A seed of `drawCase` for the system, the variant, some settings, and those that these make idle.
test.each([
  [
    5,
    'described',
    {},
    {
      successors: 2,
      replicas: 2,
      repair: '1s',
      stabilize: '1s',
      fixFingers: '1s',
      refresh: 'one',
      checkPredecessor: '1s',
      reunite: '1s',
    },
  ],
  [
    5,
    'correct',
    { successors: 3 },
    {
      checkPredecessor: '1s',
      ping: '1s',
      answerFrom: 'successor',
      lookupTimeout: '1s',
      lookupRetries: 0,
      joinEvery: '1s',
    },
  ],
  [
    1,
    'described',
    { catalogue: 9 },
    { retries: 5, forgottenAfter: '6s', retryEvery: '1s', locationTries: 1, copiesPerFile: 2 },
  ],
  [
    2,
    'described',
    { balancer: false },
    { peerPingEvery: '3s', searchDeadline: '1s', balance: 'leastLoaded', degree: 2 },
  ],
  [3, 'hardened', {}, { shipEvery: '1s', shipTimeout: '100ms', takeoverAfter: '3s' }],
  [
    4,
    'hardened',
    { strategy: 'push', updates: 'once' },
    { t3: '1s', rumor: { k: 2 }, t4: '1s', t1: '1s', expiry: '5s', suspicion: '5s' },
  ],
])(
  'case %i, %s with %j: the report names %j as not used, and the run is the same without them',
  (seed, variant, config, idle) => {
    const scenario = {
      ...drawCase(seed).scenario,
      variant,
      config,
      duration: '30s',
      churn: [],
      faults: [{ at: '5s', crashHost: 'any' }],
    };
    const { report } = start({ ...scenario, config: { ...config, ...idle } }).finish();
    const named = report.scenario.unused?.map(({ path }) => path.replace('config.', ''));
    expect(named).toEqual(Object.keys(idle));
    expect(report.run.fingerprint).toBe(start(scenario).finish().report.run.fingerprint);
  },
);
