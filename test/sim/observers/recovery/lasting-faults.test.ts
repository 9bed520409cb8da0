import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

const disk = (settings: string) => `{ at: 10s, disk: { nodes: n1, ${settings} } }`;
const CRASH = '{ at: 20s, crash: n1 }';

test.each([
  ['a full disk', [disk('writes: refused')], 'the disk of n1 is full'],
  ['a full disk that has room again', [disk('writes: refused, for: 5s')], null],
  ['the full disk of a crashed process', [disk('writes: refused'), CRASH], null],
  ['a slow disk', [disk('latency: 10ms')], 'a disk is slow'],
  ['the slow disk of a crashed process', [disk('latency: 10ms'), CRASH], null],
  ['a disk that loses writes', [disk('writes: lost')], null],
])('a system recovers only if no fault lasts: %s', (_, faults, lastingFault) => {
  const { plan } = loadText(`{ system: chord, nodes: 5, duration: 2m, faults: [${faults.join(', ')}] }`);
  const simulation = new Simulation(plan);
  simulation.run();
  const { recoveries } = simulation;
  expect(recoveries.lastingFault).toBe(lastingFault);
  expect(recoveries.latest.recoveredUs !== null).toBe(lastingFault === null);
});
