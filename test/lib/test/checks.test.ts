import assert from 'node:assert';
import { expect, test } from 'vitest';
import { eachLive } from '../../../lib/protocol.ts';
import { gossip } from '../../../lib/systems.ts';
import { propertyNames, withChecks } from '../../../lib/test/checks.ts';
import { simulate } from '../../../lib/test.ts';

const scenario = { nodes: 3, duration: '10s', config: { strategy: 'push-pull', t1: '2s', t2: '1s' } };
const start = (knows, more = {}) => simulate(withChecks(gossip, [{ knows }]), { ...scenario, ...more });

test.each([
  ['assert', (world) => assert.equal(world.process(0).state.store.length, 2)],
  ['expect', (world) => expect(world.process(0).state.store).toHaveLength(2)],
  ['assert in eachLive', (world) => eachLive(world, ({ state }) => assert.equal(state.store.length, 2))],
  ['expect in eachLive', (world) => eachLive(world, ({ state }) => expect(state.store).toHaveLength(2))],
])('a property with %s is false until its assertion passes', (_, knows) => {
  const run = start(knows);
  expect(run.violation('knows')).toMatch(/2.* \(checks\.test\.ts:\d+\)$/);
  expect(run.finish().violation('knows')).toBeNull();
});

test('any other exception is a mistake in the property', () => {
  expect(() => start((world) => world.nodes.length).violation('knows')).toThrow("reading 'length'");
});

test('with version 0.16.0, only null satisfies eachLive', () => {
  expect(start((world) => eachLive(world, () => {}), { version: '0.16.0' }).violation('knows')).toBe('n0 undefined');
});

test('a list may have names and functions', () => {
  expect(propertyNames(['progress', { mine: () => true }])).toEqual(['progress', 'mine']);
});

test('an invariant that is false from the start has no deadline, and is no race', () => {
  const why = start((world) => eachLive(world, () => 'is wrong'), { expect: [{ knows: 'always' }] })
    .finish()
    .why();
  expect(why).toContain('false from the start');
  expect(why).not.toMatch(/deadline|race/);
});
