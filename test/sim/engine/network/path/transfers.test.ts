/** Files share the lines on their way, and small messages pass them. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../../../protocols/registry.ts';
import { type NetworkPlan, planOf, Simulation, type TimedAction } from '../../../../../sim/index.ts';
import { loadScenario } from '../../../../../sim/scenario/load.ts';
import {
  ask,
  doing,
  echo,
  inputsOf,
  type ScriptedTypes,
  scripted,
  tell,
} from '../../../../support/engine/scripted-system.ts';
import { who } from '../../../../support/engine/selectors.ts';

const S = 1_000_000;
const Mbit = 1_000_000;

/** `slowly` is a file of 1 MB, which takes 1 s at 8 Mbit/s; the others have 100 bytes. */
function run(actions: readonly (Pick<TimedAction, 'action'> & Partial<TimedAction>)[], network: Partial<NetworkPlan>) {
  const small = { purpose: 'tests', bytes: 100 };
  const messages = { echo: small, silence: small, twice: small, quit: small, echoed: { ...small, bytes: 1_000_000 } };
  const system = { ...scripted, messages: { ...messages, slowly: { ...small, bytes: 1_000_000 } } };
  const latency = { kind: 'constant' as const, us: 100_000 };
  const plan = planOf(system, { nodes: 4, durationUs: 60 * S, network: { latency, ...network }, actions });
  const simulation: Simulation<ScriptedTypes> = new Simulation(plan);
  simulation.run();
  return simulation;
}

const file = (to: number, n: number) => ({ ...tell(to, n), value: { kind: 'slowly' as const, n, us: 0 } });
const access = [{ who: who(0), up: 8 * Mbit, down: 8 * Mbit }];

describe('files on a line', () => {
  test('that begin together end together', () => {
    const simulation = run([doing(0, 0, [file(1, 1), file(2, 2), file(3, 3)])], { access });
    const specs = [1, 2, 3].map((address) => inputsOf(simulation, address));
    expect(specs).toEqual([['3.100 slowly 1 from 0'], ['3.100 slowly 2 from 0'], ['3.100 slowly 3 from 0']]);
  });

  test('become slower when another one begins, and faster when it ends', () => {
    const simulation = run([doing(0, 0, [file(1, 1)]), doing(0.5 * S, 0, [file(2, 2)])], { access });
    // The first one has a half left for a half of the line.
    expect(inputsOf(simulation, 1)).toEqual(['1.600 slowly 1 from 0']);
    expect(inputsOf(simulation, 2)).toEqual(['2.100 slowly 2 from 0']);
  });

  test('use the lines of both hosts at the same time, and go as fast as the slower one', () => {
    const simulation = run([doing(0, 0, [file(1, 1)])], {
      access: [...access, { who: who(1), up: null, down: 4 * Mbit }],
    });
    expect(inputsOf(simulation, 1)).toEqual(['2.100 slowly 1 from 0']);
  });

  test('let small messages pass, also on a link with a bandwidth', () => {
    const both = [doing(0, 0, [file(1, 1)]), doing(0.2 * S, 0, [tell(1, 2)])];
    for (const network of [{ access }, { bandwidth: 8 * Mbit }])
      expect(inputsOf(run(both, network), 1)).toEqual(['0.300 echo 2 from 0', '1.100 slowly 1 from 0']);
    expect(inputsOf(run(both, { access, transfers: 'queued' }), 1)).toEqual([
      '1.100 slowly 1 from 0',
      '1.100 echo 2 from 0',
    ]);
  });
});

describe('a transfer that takes longer than the time-out of a NAT keeps it open', () => {
  const nat = { who: who(1), share: 1, timeoutUs: 0.5 * S };

  test('for itself', () => {
    const simulation = run([doing(0, 1, [{ ...ask(0, echo(7)), us: 30 * S }])], { access, nat });
    expect(inputsOf(simulation, 1)).toEqual(['1.400 echoed 7 for 7 from 0']);
  });

  test('for a response', () => {
    const simulation = run([doing(0, 1, [file(0, 1)]), doing(1.2 * S, 0, [tell(1, 2)])], { access, nat });
    expect(inputsOf(simulation, 1)).toEqual(['1.300 echo 2 from 0']);
  });

  test('but does not open it from outside', () => {
    expect(inputsOf(run([doing(0, 0, [file(1, 1)])], { access, nat }), 1)).toEqual([]);
  });
});

describe('a file does not arrive', () => {
  const asked = doing(0, 1, [{ ...ask(0, echo(7)), us: 30 * S }]);

  test('if its sender crashes meanwhile; a client over TCP learns it at once', () => {
    const crash = {
      atUs: 0.8 * S,
      action: { kind: 'crash' as const, who: who(0), restartAfterUs: null, guard: false },
    };
    const simulation = run([asked, crash], { access });
    expect(inputsOf(simulation, 1)).toEqual(['0.900 reset of 7 to 0']);
    expect(simulation.counters.droppedBy.dead).toBe(1);
  });

  test('if a partition separates the two at its end', () => {
    const sides = [who(0), who(1)];
    const partition = { kind: 'partition' as const, sides, oneWay: false, answers: false, forUs: 5 * S };
    const simulation = run([asked, { atUs: 0.8 * S, action: partition }], { access });
    expect(inputsOf(simulation, 1)).toEqual(['30.000 timeout of 7 to 0']);
  });
});

test('a peer that sends a film still answers pings, so its files are found', () => {
  const scenario = `system: superpeer
variant: hardened
duration: 40s
config: { superpeers: 1, balancer: false, fileSize: 10MB, transferTime: 0, transferTimeout: 30s }
network: { latency: 20ms, access: [ { nodes: ana, up: 8Mbit/s, down: 8Mbit/s } ] }
participants: { ana: { files: [ film.avi ], via: superpeer-1 }, bea: { files: 0, via: superpeer-1 } }
script:
  - { at: 5s, download: { node: bea, resource: film.avi } }
  - { at: 10s, search: { node: bea, resource: film.avi } }
`;
  const verdicts = (transfers: string) => {
    const overrides = [`network.transfers=${transfers}`];
    const loaded = loadScenario(scenario, { file: 'busy.yaml', systems, overrides });
    if (!loaded.ok) throw new Error('the scenario is wrong');
    const simulation = new Simulation(loaded.plan);
    simulation.run();
    return simulation.history.map(({ judgement }) => judgement?.verdict);
  };
  expect(verdicts('shared')).toEqual(['correct', 'correct']);
  expect(verdicts('queued')).not.toEqual(['correct', 'correct']);
});
