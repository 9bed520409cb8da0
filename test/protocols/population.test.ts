// Sessions keep the size of a system, whatever else stops and starts its processes.
import { expect } from 'vitest';
import { liveProcesses } from '../../lib/protocol.ts';
import { SECOND, Simulation } from '../../sim/index.ts';
import { loadText } from '../support/load-text.ts';
import { isLong, runs } from '../support/long.ts';
import { fc, test } from '../support/property.ts';
import { MAIN_COLUMNS } from './fault-matrix/columns.ts';

const seconds = (min: number, max: number) => fc.integer({ min, max }).map((count) => `${count}s`);
const anyNodes = fc.constantFrom('all', 'any 50%', 'any 2', 'shared');
const anyOutage = fc.record({ nodes: anyNodes, restart: seconds(1, 20).map((time) => `after ${time}`) });
const faultOf = (kind: string, value: fc.Arbitrary<unknown>) => fc.record({ at: seconds(1, 40), [kind]: value });

const anyEnvironment = fc.record({
  seed: fc.nat(999),
  churn: fc.record({
    until: fc.constant('30s'),
    crashHosts: fc.boolean(),
    sessions: fc.record({
      length: fc.record({ exponential: seconds(10, 30) }),
      downtime: seconds(0, 15),
      crashes: fc.constantFrom(0, 0.5, 1),
      return: fc.boolean(),
      equilibrium: fc.boolean(),
    }),
  }),
  supervise: fc.array(fc.record({ nodes: anyNodes, after: seconds(1, 20) }), { maxLength: 1 }),
  faults: fc.array(
    fc.oneof(
      faultOf('crash', anyOutage),
      faultOf('crashHost', anyOutage),
      faultOf('restart', anyNodes),
      faultOf('restartHost', anyNodes),
      faultOf('pause', fc.record({ nodes: anyNodes, for: seconds(1, 20) })),
    ),
    { minLength: 1, maxLength: 4 },
  ),
});

for (const { system, scenario } of Object.values(MAIN_COLUMNS)) {
  // Each replacement in gossip needs a free entry in the list of peers.
  const config = system === 'gossip' ? { ...scenario.config, listed: 60 } : scenario.config;
  const title = `${system} has its written size after sessions, supervision, restarts and outages`;
  test.prop([fc.noBias(anyEnvironment)], { numRuns: isLong ? runs(60) : 2 })(title, (environment) => {
    const text = JSON.stringify({ system, duration: '80s', ...scenario, config, ...environment });
    const simulation = new Simulation(loadText(text).plan, { gauges: false });
    const { world } = simulation;
    const written = world.size;
    simulation.runUntil(20 * SECOND);
    const checkpoint = simulation.snapshot();
    simulation.run();
    const { fingerprint } = simulation;
    expect(liveProcesses(world), text).toHaveLength(written);
    expect(simulation.churn[0].notJoined, text).toBe(0);

    simulation.restore(checkpoint);
    simulation.run();
    expect(simulation.fingerprint, text).toBe(fingerprint);
  });
}
