/** A hunt does not lose what the scenario says: some seeds run it as written, or keep its latency. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import { defineMachine, defineSystem, MILLISECOND, type System } from '../../../../sim/index.ts';
import { asRawMap, type RawMap } from '../../../../sim/scenario/syntax/raw.ts';
import { createHuntBase, scenarioForSeed } from '../../../../sim/tools/hunt/variation/swarm.ts';
import { planFromRaw, runScenario } from '../../../../sim/tools/runs/run.ts';
import { plainOf } from '../../../support/cli/commands.ts';
import { systems } from '../../../support/systems/greeters.ts';
import { scenariosOf, scenarioWith } from './toy-hunts.ts';

const latencyIn = ({ network }: RawMap) => asRawMap(network).latency;

describe('a scenario that fails only because of its slow tail', () => {
  const stamps = defineSystem({
    name: 'stamps',
    roles: {
      peer: defineMachine({
        start(_boot, _saved, ctx) {
          if (ctx.self === 0) for (let count = 0; count < 300; count++) ctx.send(1, { kind: 'stamp' });
          return 0;
        },
        onDatagram: (_state, _input, ctx) => ctx.nowUs,
      }),
    },
    properties: {
      prompt: {
        description: 'No message takes 300 ms.',
        check: (world) => world.process(1).state < 300 * MILLISECOND,
      },
    },
  });
  const own = new Map([['stamps', stamps as unknown as System]]);

  function failingSeeds(): readonly number[] {
    const scenario = plainOf(`{ system: stamps, duration: 10s, nodes: 2, expect: { prompt: always },
      network: { latency: { pareto: { minimum: 10ms, shape: 1.1 } } } }`);
    const base = createHuntBase(scenario, planFromRaw(scenario, own));
    const fails = (seed: number) =>
      runScenario(scenarioForSeed(base, String(seed), own), { systems: own }).failures.length > 0;
    return indices(16).filter(fails);
  }

  test('fails in a quarter of the seeds, and in the first', () => {
    expect(failingSeeds()).toEqual([0, 4, 8, 12]);
  });
});

describe('the scenario as written', () => {
  const scenario = scenarioWith(`seed: 77, nodes: 9, network: { loss: 0.001% }, workload: { greet: { rate: 1/s } },
    faults: [ { at: 8s, crash: greeter-1 }, { at: 9s, restart: greeter-1 } ], expect: [ all are up: always ]`);

  test('is that of seed 0, with its own seed', () => {
    expect(scenariosOf(scenario, 1)).toEqual([scenario]);
  });

  test('is also that of every eighth seed, with that seed', () => {
    const drawn = scenariosOf(scenario, 17);
    expect(drawn[8]).toEqual({ ...scenario, seed: '8' });
    expect(drawn[16]).toEqual({ ...scenario, seed: '16' });
  });

  test('keeps the faults and nodes that `hunt:` replaces in the variations', () => {
    const [first] = scenariosOf({ ...scenario, hunt: { nodes: [2, 3], faults: [{ pause: 'any' }] } }, 1);
    expect(first).toEqual({ ...scenario, hunt: { nodes: [2, 3] } });
  });

  test('gets no expectations that it does not have: its clients may be busy at the end', () => {
    expect(scenariosOf(scenarioWith('workload: { greet: { rate: 1/s } }'), 1)[0].expect).toBeUndefined();
  });

  describe('with all faults under `hunt:`', () => {
    const drawn = scenariosOf(
      scenarioWith(`hunt: { faults: [ crash: any ] },
        expect: [ all are up: stable within 2s of the last fault, greeter-0 has heard a beat: eventually by 5s ]`),
      17,
    );

    test('loses only the deadlines after the last fault, and is valid', () => {
      expect(planFromRaw(drawn[0], systems).expect.map(({ subject }) => subject.name)).toEqual([
        'greeter-0 has heard a beat',
      ]);
    });

    test('runs only once', () => {
      expect(drawn.filter(({ faults }) => faults === undefined)).toHaveLength(1);
    });
  });
});

test('the distribution of a value under `vary` is kept too', () => {
  const drawn = scenariosOf(
    scenarioWith('hunt: { vary: { network.latency: [ { weibull: { scale: 9ms, shape: 0.5 } } ] } }'),
    5,
  );
  expect(latencyIn(drawn[4])).toEqual({ weibull: { scale: '9ms', shape: 0.5 } });
});

test('no latency is added to a plane', () => {
  const PLANE = 'network: { plane: { side: 30ms } }';
  expect(scenariosOf(scenarioWith(PLANE), 6).flatMap((each) => latencyIn(each) ?? [])).toEqual([]);
});
