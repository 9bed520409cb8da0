import { expect, test } from 'vitest';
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
  'a new field of a record': (list) => list.length > 0 && Object.assign(list[0], { isSeen: true }),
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

test('a property reads what it has assigned to a record, and no other code does', () => {
  const listRecords = (world) => [...world.ended(), ...world.pending()];
  const isChanged = ({ startUs, judgement }) => startUs === -1 || judgement?.verdict === 'changed';
  const change = (record) => {
    record.startUs = -1;
    if (record.judgement !== null) record.judgement.verdict = 'changed';
  };
  const inCheck = (world) => {
    listRecords(world).forEach(change);
    return listRecords(world).every(isChanged);
  };
  const inMemory = {
    init: () => 0,
    observe: (_memory, { record }) => (record && change(record)) ?? 0,
    check: (world) => world.ended().every(isChanged),
  };
  for (const meddler of [inCheck, inMemory]) {
    const run = start(meddler, (world) => !listRecords(world).some(isChanged)).finish();
    expect(run.failures).toEqual([]);
    expect(run.operations.map(({ startUs }) => startUs)).toEqual([1e6, 2e6, 3e6, 4e6]);
  }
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
