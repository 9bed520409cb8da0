/** In every system, a process that is asked to leave exits, and stays gone: no timer or late message undoes that. */
import { describe, expect } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { SECOND, Simulation } from '../../sim/index.ts';
import { loadText } from '../support/load-text.ts';
import { runs } from '../support/long.ts';
import { fc, test } from '../support/property.ts';

/** Busy networks, and the roles that can leave. */
const BUSY = {
  chord: [{ nodes: 5, config: { successors: 3 }, workload: [{ lookup: '2/s' }, { upload: '1/s' }] }, ['peer']],
  gossip: [{ nodes: 4, workload: { whoHas: '1/s' } }, ['peer']],
  supernode: [{ nodes: 4, workload: { find: '2/s' } }, ['node', 'supernode']],
  superpeer: [{ nodes: 4, workload: [{ search: '2/s' }, { addResource: '1/s' }] }, ['peer', 'superpeer']],
  news: [
    { nodes: 4, config: { services: 1, replicas: 2 }, workload: { read: { every: '100ms' } } },
    ['node', 'node', 'gateway', 'agent', 'client'],
  ],
};

function start(scenario: object): Simulation {
  return new Simulation(loadText(JSON.stringify(scenario)).plan);
}

describe.each(Object.entries(BUSY))('%s', (system, [busy, roles]) => {
  const cases = fc.record({
    seed: fc.nat(999),
    variant: fc.constantFrom(...Object.keys(systems.get(system).variants)),
    role: fc.constantFrom(...roles),
    // Periodic timers are often due at whole seconds.
    atMs: fc.oneof(fc.constantFrom(5_000, 10_000), fc.integer({ min: 1, max: 10_000 })),
    network: fc.constantFrom({}, { latency: { uniform: ['1ms', '200ms'] } }, { loss: '10%', duplicate: '10%' }),
    isCutOff: fc.boolean(),
  });

  test.prop([cases], { numRuns: runs(12) })('a process that leaves stays gone', ({ role, atMs, isCutOff, ...rest }) => {
    const simulation = start({ system, duration: '40s', ...busy, ...rest });
    const { world } = simulation;
    const leaver = Array.from({ length: world.size }, (_, address) => world.process(address)).findLast(
      (each) => each.role === role,
    );
    const faults = [
      ...(isCutOff ? [{ at: `${atMs}ms`, isolate: { nodes: leaver.name, for: '3s' } }] : []),
      { at: `${atMs}ms`, leave: leaver.name },
    ];
    const run = start({ system, duration: '40s', ...busy, ...rest, faults });
    for (const seconds of [25, 40]) {
      run.runUntil(seconds * SECOND);
      expect(run.world.process(leaver.address)).toMatchObject({ status: 'gone', incarnation: 1 });
    }
  });
});

describe('a busy news service', () => {
  const countReplicas = (faults: readonly object[]) => {
    const run = start({
      system: 'news',
      variant: 'hardened',
      duration: '30s',
      ...BUSY.news[0],
      workload: { read: { every: '50ms' } },
      faults,
    });
    run.run();
    const all = Array.from({ length: run.world.size }, (_, address) => run.world.process(address));
    return all.filter(({ role, status }) => role === 'node' && status === 'up').length;
  };
  const scaleTo = (size: number, at = '10s') => ({ at, scale: { commission1: size } });

  test.each([
    ['when an enrolment is due', []],
    ['if the withdrawal is too late', [{ at: '9s', delayMessage: { message: 'withdraw', by: '1m' } }]],
    [
      'if enrolments arrive after the withdrawal',
      [1, 2].map(() => ({ at: '1s', delayMessage: { message: 'enrol', by: '8s' } })),
    ],
  ])('scales down %s', (_, faults) => {
    expect(countReplicas([...faults, scaleTo(1)])).toBe(1);
  });

  test('scales up again while a replica is still leaving', () => {
    expect(countReplicas([scaleTo(1), scaleTo(2, '10001ms')])).toBe(2);
  });
});
