// Every system confirms only what it has saved. The fault matrix crosses the same faults with all others.

import { describe, expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

function run(scenario: string): Simulation {
  const simulation = new Simulation(loadText(scenario).plan);
  simulation.run();
  return simulation;
}

const verdicts = ({ history }: Simulation) => history.map(({ judgement }) => judgement?.verdict);
const violations = ({ monitors }: Simulation) =>
  monitors.flatMap((monitor) => monitor.firstViolation?.violation.message ?? []);

describe.each([
  { system: 'gossip', node: 'n1', write: 'addFile: { node: n1, file: new }' },
  { system: 'supernode', node: 'node-1', write: 'addResource: { node: node-1, resource: new }' },
  { system: 'superpeer', node: 'peer-1', write: 'addResource: { node: peer-1, resource: new }' },
  { system: 'chord', node: 'n1', write: 'upload: { node: n1, file: new }' },
  { system: 'chord', node: 'n1', write: 'download: { node: n1, file: new }', first: 'upload: { node: n2, file: new }' },
])('$system, $write', ({ system, node, write, first }) => {
  const scenario = (disk: string, crashAt = '8s') => `
system: ${system}
variant: ${system === 'chord' ? 'paper' : 'hardened'}
duration: 10s
nodes: 4
script:
  ${first === undefined ? '' : `- { at: 1s, ${first} }`}
  - { at: 4s, disk: { nodes: ${node}, ${disk} } }
  - { at: 5s, ${write} }
  - { at: ${crashAt}, crash: { nodes: ${node}, restart: after 500ms } }
expect: { files survive restarts: always }`;

  test('fails on a full disk, and nothing is lost', () => {
    const simulation = run(scenario('writes: refused'));
    expect(verdicts(simulation).at(-1)).toBe('failed');
    expect(violations(simulation)).toEqual([]);
  });

  test('is confirmed and reported as lost if the disk loses the write', () => {
    const simulation = run(scenario('writes: lost'));
    expect(verdicts(simulation).at(-1)).toMatch(/correct|done/);
    expect(violations(simulation)).toEqual([`${node} restarted without new`]);
  });

  test('is confirmed only after a slow disk has written it', () => {
    expect(run(scenario('latency: 1s')).history.at(-1)?.endUs).toBeGreaterThanOrEqual(6 * SECOND);
  });

  test('is neither confirmed nor called lost if a crash interrupts the write', () => {
    const simulation = run(scenario('latency: 2s', '6500ms'));
    expect(verdicts(simulation).at(-1)).toBe('aborted');
    expect(violations(simulation)).toEqual([]);
  });
});

describe('hardened news', () => {
  const scenario = (faults: string, script = '', config = '') => `
system: news
variant: hardened
duration: 1m
config: { areas: [ sport ], ${config} }
participants: { ana: { subscriptions: [ sport ] } }
faults: [ ${faults} ]
script:
  - { at: 12s, publish: { node: ana, area: sport, text: goal } }
  ${script}
  - { at: 50s, read: { node: ana, area: sport } }
expect:
  - no acknowledged publish is lost: always
  - no publish appears twice: always
  - one database acknowledges: always`;
  const badDisk = (disk: string, crashAt: string, nodes = 'database') =>
    `{ at: 10s, disk: { nodes: ${nodes}, ${disk} } }, { at: ${crashAt}, crash: { nodes: ${nodes}, restart: after 5s } }`;
  const textsRead = ({ history }: Simulation) => history.at(-1)?.outcome?.news?.map(({ text }) => text);

  test('publishes only when the disk of its database has room again', () => {
    const simulation = run(scenario(badDisk('writes: refused, for: 10s', '18s')));
    expect(simulation.history[0].endUs).toBeGreaterThan(20 * SECOND);
    expect(textsRead(simulation)).toEqual(['goal']);
    expect(violations(simulation)).toEqual([]);
  });

  test('does not call a reading correct that lacks news which a disk has lost', () => {
    const simulation = run(scenario(badDisk('writes: lost, for: 10s', '18s')));
    expect(textsRead(simulation)).toEqual([]);
    expect(verdicts(simulation)).toEqual(['correct', 'lost']);
  });

  test('does not count a write that a crash kept from reaching the disk', () => {
    const quiet = run(scenario('{ at: 10s, disk: { nodes: database, latency: 30ms } }'));
    // The response takes three hops of 50 ms, from the end of the write to the client.
    const duringWriteUs = quiet.history[0].endUs - 150_000 - 15_000;
    const simulation = run(scenario(badDisk('latency: 30ms', `${duringWriteUs}us`)));
    expect(textsRead(simulation)).toEqual(['goal']);
    expect(verdicts(simulation)).toEqual(['correct', 'correct']);
    expect(violations(simulation)).toEqual([]);
  });

  test('expels a standby with a full disk, which then cannot take over without the news', () => {
    const faults = `{ at: 10s, disk: { nodes: standby, writes: refused, for: 10s } },
      { at: 18s, crash: { nodes: standby, restart: after 3s } }, { at: 18s, crash: { nodes: database, restart: after 15s } }`;
    const simulation = run(scenario(faults, '', 'standby: true'));
    expect(simulation.history[0].endUs).toBeLessThan(18 * SECOND);
    expect(textsRead(simulation)).toEqual(['goal']);
  });

  test('has clients that use no idempotency key twice, although their disk was full at a start', () => {
    const faults = `${badDisk('writes: refused, for: 20s', '1s', 'ana').replace('at: 10s', 'at: 500ms')},
      { at: 15s, crash: { nodes: ana, restart: after 10s } }`;
    const again = scenario(faults, '- { at: 30s, publish: { node: ana, area: sport, text: penalty } }');
    expect(textsRead(run(again))).toEqual(['penalty']);
  });
});

test('a gossip peer publishes nothing in an incarnation that it could not save', () => {
  const scenario = `
system: gossip
duration: 2m
nodes: 4
config: { t1: 1s, t2: 200ms, t3: 200ms }
faults:
  - { at: 1s, disk: { nodes: n1, writes: refused, for: 80s } }
  - { at: 2s, crash: { nodes: n1, restart: after 1s } }
  - { at: 82s, crash: { nodes: n1, restart: after 1s } }
script: [ { at: 85s, addFile: { node: n1, file: new } }, { at: 100s, whoHas: { node: n2, file: new } } ]`;
  expect(verdicts(run(scenario)).at(-1)).toMatch(/fresh|stale/);
});

test('a node whose start was not saved does not outrank its later registrations', () => {
  const scenario = `
system: supernode
variant: hardened
duration: 12s
faults:
  - { at: 1s, disk: { nodes: node-1, writes: refused, for: 6s } }
  - { at: 2s, crash: { nodes: node-1, restart: after 500ms } }
  - { at: 8s, crash: { nodes: node-1, restart: after 500ms } }
workload: { register: { every: 1s, by: node-1, from: 3s, until: 7s } }
script: { at: 10s, addResource: { node: node-1, resource: new } }`;
  expect(verdicts(run(scenario)).at(-1)).toBe('correct');
});

test.each(
  Object.entries({
    'a full disk has not saved its new superpeer': `
  - { at: 2s, disk: { nodes: ana, writes: refused } }
  - { at: 3s, crash: { nodes: north, restart: after 5s } }
  - { at: 12s, crash: { nodes: ana, restart: after 500ms } }`,
    'it crashes between the two writes of its start': `
  - { at: 2s, disk: { nodes: ana, latency: 200ms } }
  - { at: 4100ms, crash: { nodes: ana, restart: after 100ms } }
  - { at: 4500ms, crash: { nodes: ana, restart: after 100ms } }`,
  }),
)('a peer is registered with one superpeer, although %s', (_, faults) => {
  const scenario = `
system: superpeer
variant: hardened
duration: 15s
participants: { north: { role: superpeer }, south: { role: superpeer }, balancer: { role: balancer }, ana: {} }
faults: ${faults}
expect: { registered once: always }`;
  expect(violations(run(scenario))).toEqual([]);
});
