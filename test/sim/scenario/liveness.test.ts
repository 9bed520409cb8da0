import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();
const peer = defineMachine({
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'join' }, 2 * SECOND);
    return { successor: null };
  },
  onTimer: () => ({ successor: { id: 1 } }),
});
const joined = (world) => world.process(0).state.successor.id === 1;
const system = defineSystem({ name: 'ring', roles: { peer }, properties: { joined } });
const fuzzWith = async (checks) =>
  (await runFuzz(system, { nodes: 2, duration: '20s', runs: 2, faults: ['pause'], ...checks }, folder)).failure;

test('a liveness property that throws is not true yet', async () => {
  expect(await fuzzWith({ eventually: ['joined', { mine: joined }], within: '9s' })).toBeNull();
});

test('if it still throws at the deadline, the failure shows the error and its line', async () => {
  const mine = (world) => world.process(0).state.successor.peer.id === 1;
  expect(await fuzzWith({ eventually: { mine }, within: '9s' })).toMatch(/threw: Cannot read.*liveness\.test\.ts:\d+/);
});

test('an invariant that throws violates the contract', () => {
  expect(() => simulate(system, { nodes: 1, expect: { joined: 'always' } }).finish()).toThrow('joined.check threw');
});

test('a returned Error is a violation', async () => {
  const mine = (world) => (world.process(0).state.successor === null ? null : new Error('it has joined'));
  expect(await fuzzWith({ always: { mine } })).toMatch(/^mine: it has joined/);
});
