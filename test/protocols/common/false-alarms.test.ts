// The judges of supernodes and superpeers call a confirmed change lost only if it is.

import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

const SUPERPEERS = `
system: superpeer
participants:
  north: { role: superpeer }
  south: { role: superpeer }
  ana: { via: north }
  luis: { via: north }`;

test.each(
  Object.entries({
    'a node removes a file before its addition is confirmed': `
system: supernode
script:
  - { at: 5s, addResource: { node: node-1, resource: new } }
  - { at: 5010ms, removeResource: { node: node-1, resource: new } }`,
    'a peer removes an uploaded file before the upload is confirmed': `${SUPERPEERS}
script:
  - { at: 5s, upload: { node: ana, resource: new } }
  - { at: 5320ms, removeResource: { node: luis, resource: new } }`,
    'a paused superpeer still has the old registration of a peer': `${SUPERPEERS}
script:
  - { at: 2s, pause: north }
  - { at: 25s, addResource: { node: ana, resource: new } }`,
  }),
)('nothing is lost if %s', (_, scenario) => {
  const simulation = new Simulation(loadText(`${scenario}\nvariant: hardened\nduration: 30s`).plan);
  simulation.run();
  // Earlier versions had another verdict, which stays in the fingerprint.
  expect(simulation.history[0].judgement).toEqual({ verdict: 'correct' });
});
