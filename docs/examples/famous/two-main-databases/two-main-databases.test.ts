import { type FuzzOptions, fuzz, type Scenario, simulate } from 'peerscope/test';
import { expect, test } from 'vitest';
import { type FailoverTypes, failover } from './failover.ts';

const setup = {
  participants: { east: { role: 'database' }, west: { role: 'database' }, 'west-2': { role: 'database' } },
};

const scenario: Scenario<FailoverTypes> = {
  ...setup,
  workload: [{ write: { every: '1s', per: 'node' } }],
  faults: [{ at: '10s', isolate: { nodes: 'east', for: '43s' } }],
  expect: [{ 'no confirmed write lost': 'always' }],
};

test('a primary that was isolated discards what it acknowledged', () => {
  const why = simulate(failover, scenario).finish().why();
  expect(why).toContain('no database has what east acknowledged (43 writes)');
  expect(why).toContain('With traits.waitsForMajority=true');
});

test('with a majority, the isolated primary acknowledges nothing, and the other one goes on', () => {
  const run = simulate(failover, { ...scenario, variant: 'fixed' }).finish();
  expect(run.failures).toEqual([]);
  const during = run.operations.filter(({ startUs }) => startUs > 10e6 && startUs < 52e6);
  const confirmedBy = during.filter(({ outcome }) => outcome?.kind === 'confirmed').map(({ issuer }) => issuer);
  expect(new Set(confirmedBy)).toEqual(new Set([run.node('west').address]));
});

test('a write that waited for a paused primary is aborted after a failover', () => {
  const run = simulate(failover, {
    ...setup,
    variant: 'fixed',
    faults: [{ at: '1s', pause: { nodes: 'east', for: '10s' } }],
    script: [{ at: '10s', write: { node: 'east' } }],
  }).finish();
  expect(run.operations[0].status).toBe('aborted');
});

/** With the variant `flawed`, the same runs find the bug. */
export const variations: FuzzOptions<FailoverTypes> = {
  ...setup,
  runs: 20,
  duration: '30s',
  loss: '10%',
  faults: ['isolate', 'partition', 'restart'],
  operations: { write: { rate: '0.5/s', per: 'node' } },
  always: ['no confirmed write lost'],
};

fuzz('no acknowledged write is lost', failover, { ...variations, variant: 'fixed' });
