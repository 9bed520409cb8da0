/** The loader describes the first processes, and a run takes them over if its plan is still the same. */
import { describe, expect, test } from 'vitest';
import {
  defineMachine,
  defineSystem,
  type Plan,
  type PopulateSetup,
  planOf,
  Simulation,
} from '../../../../sim/index.ts';
import { Streams } from '../../../../sim/random/streams.ts';
import { createInitialProcesses, takeInitialProcesses } from '../../../../sim/scenario/names/initial-processes.ts';
import { MS, planFor, type RunSpec } from '../../../support/engine/scripted-runs.ts';

const peer = defineMachine({ start: (boot) => boot });
/** Each peer starts with a number that is drawn. */
const lottery = defineSystem({
  name: 'lottery',
  roles: { peer },
  membership: {
    populate: (_config, { nodes, random }) =>
      Array.from({ length: nodes ?? 1 }, () => ({ role: 'peer', name: null, host: null, boot: random.int(1_000) })),
  },
});
const plan = planOf(lottery, { nodes: 3 }) as unknown as Plan;
const random = () => new Streams(plan.seed).setup;

test('they are taken once, and the draws continue after theirs', () => {
  const specs = createInitialProcesses(plan);
  const continued = random();
  expect(takeInitialProcesses(plan, continued)).toBe(specs);
  const drawn = random();
  for (const { boot } of specs) expect(drawn.int(1_000)).toBe(boot);
  expect(continued.int(1_000)).toBe(drawn.int(1_000));
  expect(takeInitialProcesses(plan, random())).toBeNull();
});

test.each<[string, Partial<Plan>]>([
  ['another seed', { seed: '2' }],
  ['another number of nodes', { nodes: 4 }],
  ['another configuration', { config: {} }],
  ['other participants', { participants: [] }],
])('a plan with %s gets its own', (_, parts) => {
  createInitialProcesses(plan);
  expect(takeInitialProcesses({ ...plan, ...parts }, random())).toBeNull();
  expect(takeInitialProcesses({ ...plan, durationUs: 1 }, random())).not.toBeNull();
});

test('a run is the same, with them and without', () => {
  const states = () => {
    const { world } = new Simulation(plan);
    return [0, 1, 2].map((address) => world.process(address).state);
  };
  const own = states();
  createInitialProcesses(plan);
  expect(states()).toEqual(own);
  expect(new Set(own).size).toBe(3);
});

describe('the processes of the start', () => {
  function described(spec: RunSpec, isLoaded = false) {
    const boots: string[] = [];
    const populate = (_: unknown, { absent, random }: PopulateSetup) => {
      boots.push(`${random.int(1_000)} without ${[...absent]}`);
      return ['a', 'b'].map((name) => ({ role: 'peer', name, host: null, boot: boots.at(-1) }));
    };
    const plan = planFor({ system: { membership: { populate } }, ...spec });
    if (isLoaded) createInitialProcesses(plan);
    return { boot: new Simulation(plan).world.process(0).boot, boots };
  }

  test('are described anew for a strict run, which has to freeze its own', () => {
    expect(described({ strict: true }, true).boots.length).toBeGreaterThan(1);
  });

  test('are described again, with the same draws, if some arrive later', () => {
    const trace = { file: '', crashes: 0, processes: [{ name: 'b', changesUs: [MS] }] };
    const { boot, boots } = described({ churn: [{ trace }] });
    expect([boot, ...boots.slice(1)]).toEqual([`${boots[0]}1`, `${boots[0]}1`]);
  });
});
