import { describe, expect, test } from 'vitest';
import { defineMachine, defineOperations, defineSystem } from '../../../../lib/protocol.ts';
import { withChecks } from '../../../../lib/test/checks.ts';
import { simulate } from '../../../../lib/test.ts';
import { copies } from '../../../support/systems/copies.ts';

const idsIn = (world) => world.ended().map(({ id }) => id);
const isInOrder = (world) => idsIn(world).join() === Array.from({ length: world.nowUs / 1e6 }, (_, id) => id).join();

function start(meddler, other = isInOrder) {
  const script = ['1s', '2s', '3s', '4s'].map((at) => ({ at, echo: { node: 0 } }));
  const expectations = [{ meddler: 'always' }, { other: 'always' }];
  return simulate(withChecks(copies, [{ meddler, other }]), { duration: '4.5s', script, expect: expectations });
}

const CHANGES = {
  pop: (list) => list.pop(),
  shift: (list) => list.shift(),
  'a sort that keeps the last': (list) => list.sort((a, b) => (a.id || 1.5) - (b.id || 1.5)),
  'an assignment': (list) => list.length > 1 && Object.assign(list, { 0: list[1] }),
  'a new length': (list) => Object.assign(list, { length: 0 }),
};

test.each(Object.entries(CHANGES))('%s in one property changes nothing for others', (_, change) => {
  const inCheck = (world) => void change(world.ended());
  const inMemory = { init: () => 0, observe: (_memory, _seen, world) => inCheck(world) ?? 0, check: () => null };
  for (const meddler of [inCheck, inMemory]) {
    const run = start(meddler).finish();
    expect(run.failures).toEqual([]);
    expect(run.violation('meddler') ?? run.violation('other')).toBeNull();
    expect(run.operations.map(({ id }) => id)).toEqual([0, 1, 2, 3]);
  }
});

test('a property that takes the last record finds all of them again', () => {
  const meddler = (world) => [world.ended().pop(), isInOrder(world)][1];
  expect(start(meddler).finish().failures).toEqual([]);
});

describe.each([
  ['a field', (record) => Object.assign(record, { startUs: -1 })],
  ['a new field', (record) => Object.assign(record, { isSeen: true })],
  ['the verdict', (record) => record.judgement && Object.assign(record.judgement, { verdict: 'changed' })],
])('all code shares a record, so an assignment to %s ends the run', (_, change) => {
  test('in a check', () => {
    const meddler = (world) => void world.ended().forEach(change);
    expect(() => start(meddler).finish()).toThrow('no mutation: properties.meddler.check threw');
  });

  test('in a memory', () => {
    const observe = (memory, { record }) => (record && change(record) && memory) ?? memory;
    const meddler = { init: () => 0, observe, check: () => null };
    expect(() => start(meddler).finish()).toThrow('no mutation: properties.meddler.memory.observe threw');
  });
});

test('a property that changes nothing keeps its list, so that a check need not take linear time', () => {
  const lists = new Set();
  start((world) => void lists.add(world.ended())).finish();
  expect(lists.size).toBe(1);
});

test('the list goes back with a checkpoint', () => {
  const run = start(() => null).runUntil('1.5s');
  const checkpoint = run.simulation.snapshot();
  run.finish().simulation.restore(checkpoint);
  expect(run.finish().failures).toEqual([]);
});

describe('with a judge that keeps records', () => {
  const worker = defineMachine({
    start: () => ({}),
    onOperation: (state, { id }, ctx) => ctx.setTimer({ kind: 'finish', id }, 1_500_000, id) ?? state,
    onTimer: (state, { timer }, ctx) => ctx.complete(timer.id, { kind: 'done' }) ?? state,
  });
  const system = defineSystem({
    name: 'jobs',
    roles: { worker },
    operations: defineOperations({ work: { description: 'Takes some time.', arguments: {} } }),
    judge: {
      init: () => ({ begun: [], ended: [] }),
      observe: (kept, seen, world) =>
        seen.kind === 'began' ? { begun: [...kept.begun, seen.record], ended: [...world.ended()] } : kept,
    },
  });

  /** The names of the properties that fail. */
  function listFailed(checks: object): string[] {
    const names = Object.keys(checks);
    const script = ['1s', '2s', '3s', '4s'].map((at) => ({ at, work: { node: 0 } }));
    const expectations = names.map((name) => ({ [name]: 'always' }));
    const scenario = { duration: '5s', script, expect: expectations };
    const run = simulate(withChecks(system, [checks]), scenario).finish();
    expect(run.simulation.contractViolation).toBeNull();
    return names.filter((name) => run.violation(name) !== null);
  }

  const findsRecords = {
    pending: (world, { begun }) => world.pending().every((record) => begun.includes(record)),
    ended: (world, { ended }) => ended.every((record) => world.ended().includes(record)),
  };

  test('a property finds them among those of the world', () => {
    expect(listFailed(findsRecords)).toEqual([]);
  });

  describe('in a long run', () => {
    const workload = [{ work: { rate: '100/s' } }];
    const runLong = (checks: object) => {
      const expectations = Object.keys(checks).map((name) => ({ [name]: 'always' }));
      return simulate(withChecks(system, [checks]), { duration: '5s', workload, expect: expectations }).finish();
    };

    test('a property that changes nothing keeps its list, so that the run need not take quadratic time', () => {
      const lists = new Set();
      const collects = (world) => void (world.ended().length > 250 && lists.add(world.ended()));
      const findsLast = (world, { ended }) => ended.length === 0 || world.ended().includes(ended.at(-1));
      expect(runLong({ collects, findsLast }).failures).toEqual([]);
      expect(lists.size).toBe(1);
    });
  });
});
