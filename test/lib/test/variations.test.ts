import { expect, test, vi } from 'vitest';
import { chain } from '../../../docs/examples/chain/system.ts';
import { liveProcesses } from '../../../lib/protocol.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { findFuzzFailure } from './fuzz-message.ts';
import { lease } from './testdata/lease.ts';

const folder = temporaryFolder();
const withHolders = (count) => ({ duration: '1s', participants: { k: { role: 'keeper' }, h: { count } } });

test('the runs have each size of a group from its range, and no other', async () => {
  const sizes = new Set();
  const judge = { ...lease.judge, init: (world) => sizes.add(liveProcesses(world, 'holder').length).size };
  await findFuzzFailure({ ...lease, judge }, { ...withHolders([2, 4]), always: 'one holder', runs: 20 }, folder);
  expect(sizes).toEqual(new Set([2, 3, 4]));
});

test('a counterexample has the smallest size of the range', async () => {
  const always = { tiny: (world) => `${liveProcesses(world, 'holder').length} holders` };
  expect(await findFuzzFailure(lease, { ...withHolders([3, 30]), always }, folder)).toMatch(/^tiny: 3 holders/);
});

test.each([[[5, 2]], [[2]], [[0, 2]]])('the range %j is refused', async (count) => {
  expect(await findFuzzFailure(lease, withHolders(count), folder)).toMatch(/^fuzz: participants\.h\.count/);
});

test('a role with exactly one process gets no second one', async () => {
  const always = { single: (world) => liveProcesses(world, 'keeper').length === 1 };
  const options = { ...withHolders(2), faults: ['join'], always, runs: 20 };
  expect(await findFuzzFailure(lease, options, folder)).toBeNull();
});

test('a passing test prints nothing about failures that have an excuse', async () => {
  const spies = [vi.spyOn(process.stderr, 'write'), vi.spyOn(process, 'emitWarning')];
  const participants = { m: { role: 'master' }, s: { role: 'server' }, c: { role: 'client' } };
  const faults = { rate: '6/min', pause: { nodes: 's', for: '5s' } };
  const options = { participants, faults, operations: { read: '2/s' }, eventually: 'progress', runs: 2 };
  expect(await findFuzzFailure(chain, options, folder)).toBeNull();
  expect(spies.flatMap(({ mock }) => mock.calls)).toEqual([]);
  for (const spy of spies) spy.mockRestore();
});
