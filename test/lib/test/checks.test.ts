import assert from 'node:assert';
import { describe, expect, test } from 'vitest';
import { eachLive } from '../../../lib/protocol.ts';
import { gossip } from '../../../lib/systems.ts';
import { normalizeChecks, propertyNames, withChecks } from '../../../lib/test/checks.ts';
import { simulate } from '../../../lib/test.ts';

const scenario = { nodes: 3, duration: '10s', config: { strategy: 'push-pull', t1: '2s', t2: '1s' } };
const start = (knows, more = {}) => simulate(withChecks(gossip, [{ knows }]), { ...scenario, ...more });

test.each([
  ['assert', (world) => assert.equal(world.process(0).state.store.length, 2)],
  ['expect', (world) => expect(world.process(0).state.store).toHaveLength(2)],
  ['a matcher of expect.extend', (world) => expect(world.process(0).state.store.length).toBeOneOf([2])],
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

test.each([
  ['progress', ['progress']],
  [() => true, ['unnamed']],
  [
    ['progress', { mine: () => true }],
    ['progress', 'mine'],
  ],
  [
    ['progress', () => true, () => true],
    ['progress', 'unnamed 2', 'unnamed 3'],
  ],
])('a list may have names and functions, and one entry needs no list: %#', (checks, names) => {
  expect(propertyNames(normalizeChecks(checks, 'unnamed'))).toEqual(names);
});

test('an invariant that is false from the start has no deadline, and is no race', () => {
  const why = start((world) => eachLive(world, () => 'is wrong'), { expect: [{ knows: 'always' }] })
    .finish()
    .why();
  expect(why).toContain('false from the start');
  expect(why).not.toMatch(/deadline|race/);
});

describe('a property with a memory', () => {
  const count = (kind: string, init, add, read) => ({
    init,
    observe: (memory, seen) => (seen.kind === kind ? add(memory) : memory),
    check: (_world, memory) => `${read(memory)} times`,
  });
  const pure = (kind: string) =>
    count(
      kind,
      () => 0,
      (n) => n + 1,
      String,
    );
  const inPlace = (kind: string) =>
    count(
      kind,
      () => new Map(),
      (map) => map.set(map.size, 0),
      ({ size }) => size,
    );
  const events = {
    script: ['1s', '6s', '7s'].map((at) => ({ at, whoIsThere: { node: 'n0' } })),
    faults: [{ at: '2s', crash: { nodes: 'n1', restart: 'after 1s' } }],
    expect: [{ knows: 'always' }],
  };

  test.each([
    ['began', 3],
    ['ended', 3],
    ['stopped', 1],
    ['started', 1],
  ])('observes each "%s"', (kind, times) => {
    expect(start(pure(kind), events).finish().violation('knows')).toBe(`${times} times`);
  });

  test('observes each change of a state, whatever the judge watches, and leaves the run as it is', () => {
    const knows = {
      init: (world) => world.process(0).state.own,
      observe: (own, seen) => (seen.kind === 'changed' && seen.address === 0 ? seen.after.own : own),
      check: (world, own) => own === world.process(0).state.own,
    };
    const run = start(knows, events).finish();
    expect(run.failures).toEqual([]);
    expect(run.simulation.fingerprint).toBe(start(() => null, events).finish().simulation.fingerprint);
  });

  test('is checked when only its memory has changed', () => {
    const knows = { ...pure('ended'), check: (_world, count) => count < 2 };
    expect(start(knows, events).finish().simulation.monitors[0].firstViolation?.timeUs).toBe(6_000_000);
  });

  test.each([pure, inPlace])('goes back with a checkpoint, each time: %#', (fold) => {
    const run = start(fold('ended'), events).runUntil('5s');
    const checkpoint = run.simulation.snapshot();
    for (const _ of [1, 2]) {
      expect(run.finish().violation('knows')).toBe('3 times');
      run.simulation.restore(checkpoint);
      expect(run.violation('knows')).toBe('1 times');
    }
  });

  test('must return the next memory', () => {
    const forgetful = { ...pure('ended'), observe() {} };
    expect(() => start(forgetful).finish()).toThrow(/knows.*observe returned nothing/);
  });
});

test('a built-in system without added checks stays itself, so that its runs need not be strict', () => {
  expect(withChecks(gossip, [['all up to date']])).toBe(gossip);
});
