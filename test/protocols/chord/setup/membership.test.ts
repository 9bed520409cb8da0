// Which peers count as members, and how others join.

import { expect, test, vi } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import { planOf, Simulation } from '../../../../sim/index.ts';
import { allProcesses } from '../../../../sim/protocol.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { loadText } from '../../../support/load-text.ts';
import { worldOf } from '../stub-world.ts';

const { membership, operations } = chord;

test.each([
  ['waiting', false, false, false],
  ['joining', false, true, true],
  ['member', true, false, true],
  ['leaving', true, false, true],
] as const)(
  'a peer that is %s: on the ring %s, outside %s, has clients %s',
  (phase, isMember, isOutside, hasClients) => {
    const process = worldOf([1], { peers: { 1: { phase } } }).world.process(1);
    expect(membership.hasJoined?.(process)).toEqual(isMember);
    expect(membership.isOutside?.(process)).toEqual(isOutside);
    const { lookup, stabilize } = operations;
    expect(lookup.issuable?.(process)).toEqual(isMember);
    expect(stabilize.issuable?.(process)).toEqual(isMember);
    expect(lookup.users?.(process)).toEqual(hasClients);
  },
);

test('a newcomer gets no identifier of a first member, restarted or not, or of a joiner', () => {
  const { plan } = loadText(`system: chord
duration: 5s
config: { idBits: 3 }
participants: { a: { id: 6 }, b: { id: 1, via: a }, c: { id: 3 }, d: { id: 4 } }
faults: [ { at: 1s, crash: d }, { at: 2s, restart: d }, { at: 3s, join: { id: 7 } } ]`);
  const simulation = new Simulation(plan);
  simulation.run();
  const isFree = (id: number) => chord.membership.join(simulation.world, { id }, new Stream(1)) !== null;
  expect([0, 1, 2, 3, 4, 5, 6, 7].filter(isFree)).toEqual([0, 2, 5]);
});

test('a join reads few processes of a large ring', () => {
  const { world } = new Simulation(planOf(chord, { nodes: 300 }));
  const reads = vi.spyOn(world, 'process');
  chord.membership.join(world, {}, new Stream(1));
  expect(reads.mock.calls.length).toBeLessThan(30);
});

test.each([
  ['join: { id: 19 }', 'up'],
  ['restart: 19', 'up'],
  ['restart: all', 'gone'],
  ['join: { id: 19, files: 2 }', 'gone'],
])('after 19 has left, { %s } leaves it %s', (action, status) => {
  const script = `script: [ { at: 1s, leave: 19 }, { at: 5s, ${action} } ]`;
  const text = `system: chord\nduration: 6s\nconfig: { idBits: 5, ids: [3, 11, 19, 27] }\n${script}`;
  const simulation = new Simulation(loadText(text).plan);
  simulation.run();
  expect(allProcesses(simulation.world).map((each) => each.status)).toEqual(['up', 'up', status, 'up']);
});
