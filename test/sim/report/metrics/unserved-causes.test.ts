import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

const CHORD = 'system: chord\nnodes: 2\n';
const LOOKUP = '{ at: 4s, lookup: { node: n0 } }';
const STAR = 'system: superpeer\nvariant: described\nparticipants: { s: { role: superpeer }, p: {} }\n';

test.each([
  [
    'still joining',
    `${CHORD}faults: { at: 1s, join: 2 }\nworkload: { lookup: { every: 10ms, from: 1s, until: 1.1s } }`,
  ],
  ['was down', `${CHORD}script: [ { at: 1s, crash: n0 }, ${LOOKUP} ]`],
  ['had left', `${CHORD}script: [ { at: 1s, leave: n0 }, ${LOOKUP} ]`],
  ['no process', `${CHORD}faults: { at: 1s, crash: [n0, n1] }\nworkload: { lookup: { every: 1s } }`],
  ['shut itself down', `${STAR}faults: { at: 1s, crash: s }\nworkload: { search: { every: 1s } }`],
])('the cause of an unserved request can be "%s"', (cause, text) => {
  const simulation = new Simulation(loadText(`duration: 8s\n${text}`).plan);
  simulation.run();
  expect(simulation.unservedByCause.map((each) => each.cause)).toEqual([expect.stringContaining(cause)]);
});
