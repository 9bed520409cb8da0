/** Files share the links on their way, and small messages pass them. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { type NetworkPlan, planOf, Simulation, type TimedAction } from '../../../../sim/index.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';
import { at, constant, does, runToEnd, S, testTranscripts } from '../../../support/engine/scripted-runs.ts';
import {
  ask,
  doing,
  echo,
  inputsOf,
  type ScriptedTypes,
  scripted,
  tell,
} from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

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

describe('a file does not arrive', () => {
  const asked = doing(0, 1, [{ ...ask(0, echo(7)), us: 30 * S }]);

  test('if its sender crashes meanwhile; a client over TCP learns it at once', () => {
    const simulation = run([asked, at(800, 'crash', 0)], { access });
    expect(inputsOf(simulation, 1)).toEqual(['0.900 reset of 7 to 0']);
    expect(simulation.counters.droppedBy.dead).toBe(1);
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

test('a file passes a link of one bit per second', () => {
  const durationUs = 20_000 * S;
  const spec = { durationUs, sampleUs: durationUs, network: { bandwidth: 1 }, actions: [does(0, 0, tell(1, 2_000))] };
  expect(inputsOf(runToEnd(spec), 1)).toEqual(['16000.050 echo 2000 from 0']);
});

/** A byte takes a microsecond. */
const FAST = 8_000_000;
const lines = { access: [{ who: who('all'), up: FAST, down: FAST }] };

testTranscripts('./testdata/transfers.txt', {
  '1,500 bytes wait in the queue, and 1,501 are a file that others pass': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 1_500), tell(1, 1)), does(100, 0, tell(1, 1_501), tell(1, 1))],
  },
  'a file is not copied, and takes no time without a limit on its way': {
    network: { duplicate: 1, access: [{ who: who(1), up: FAST, down: null }] },
    actions: [does(0, 0, tell(1, 10_000))],
  },
  'files in other directions and on other links keep their speed': {
    nodes: 3,
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000), tell(2, 20_000)), does(4, 1, tell(0, 30_000), tell(2, 40_000))],
  },
  'a host sends and receives files at the same time': {
    network: lines,
    actions: [does(0, 0, tell(1, 10_000)), does(0, 1, tell(0, 20_000))],
  },
  'a file that is lost by hand leaves its share to the other': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000), tell(1, 20_000)), at(4, 'lose', 2)],
  },
  'the file of a process that leaves arrives, but not one for it': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000)), does(0, 1, tell(0, 20_000)), at(4, 'leave', 'p0')],
  },
  'a crash stops only the files of its process that have not left': {
    nodes: 3,
    network: lines,
    actions: [does(0, 0, tell(2, 2_000), tell(2, 20_000)), does(0, 1, tell(2, 10_000)), at(7, 'crash', 'p0')],
  },
  'a partition destroys the large datagrams that are being sent': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 2_000), tell(1, 20_000)), at(1, 'isolate', { nodes: 'p1', for: '10ms' })],
  },
  'without latency a file arrives when it has left': {
    network: { bandwidth: FAST, latency: constant(0) },
    actions: [does(0, 0, tell(1, 2_000)), at(2, 'isolate', 'p1')],
  },
  'a request stalls in a partition, and resumes with its second probe': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, ask(1, echo(100_000), 2 * S)), at(140, 'isolate', { nodes: 'p1', for: '300ms' })],
  },
  'a timeout aborts a stalled reply': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, ask(1, echo(100_000))), at(275, 'isolate', 'p1')],
  },
  'a host that has rebooted resets the connection of a transfer': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, ask(1, echo(100_000))), at(140, 'crashHost', { nodes: 'p1', restart: 'after 300ms' })],
  },
});
