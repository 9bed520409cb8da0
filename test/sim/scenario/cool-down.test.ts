import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { withCoolDown } from '../../../sim/scenario/cool-down.ts';
import { loadText } from '../../support/load-text.ts';

const TEXT = `system: greeters
duration: 3s
sample: 1s
nodes: 3
workload: { greet: { rate: 5/s } }
faults: { rate: 1/s, join: 1 }
expect: [ all are up: always ]
`;
const [short, long] = [TEXT, `${TEXT}cool-down: 4s`].map((text) => loadText(text).plan);

test('a cool-down changes no earlier event, and has no new request or random fault', () => {
  const [first, second] = [new Simulation(short), new Simulation(long)];
  first.run();
  second.runUntil(3e6);
  expect(second.fingerprint).toBe(first.fingerprint);
  second.run();
  expect([second.nowUs, second.begun, second.world.size]).toEqual([7e6, first.begun, first.world.size]);
});

test('a cool-down that is added to a plan gives the plan of the scenario with that key', () => {
  expect(withCoolDown(short, 4e6)).toEqual({ ...long, rawScenario: short.rawScenario });
});
