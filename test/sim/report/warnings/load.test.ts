import { expect, test } from 'vitest';
import { findWarnings } from '../../../../sim/report/warnings/table.ts';
import { runCalls } from '../../../support/systems/calls.ts';

const KINDS = ['saturated process', 'blocked clients', 'instant loop'];
const SLOW = { processing: { nodes: 0, time: '200ms' } };
const warn = (load: object, more = {}) =>
  findWarnings(runCalls(load, more).run, 'report').filter(({ kind }) => KINDS.includes(kind));

test.each([
  ['a server at 60% utilization', [], { rate: '60/s' }, {}],
  ['a short burst', [], { every: '1ms', count: 30 }, {}],
  ['the backlog of a pause', [], { rate: '20/s' }, { faults: { at: '1s', pause: { nodes: 0, for: '3s' } } }],
  ['a server at 95% utilization', ['saturated process'], { every: '10500us' }, {}],
  ['an overload that ends', ['saturated process'], { rate: '200/s', until: '2s' }, {}],
  ['a slow server that serves few requests', ['saturated process'], { every: '200ms' }, SLOW],
  ['a slow server with an overload that ends', ['saturated process'], { every: '100ms', until: '2s' }, SLOW],
  ['clients in a long queue', ['saturated process'], { clients: 400 }, {}],
  [
    'calls that are lost in the warm-up',
    ['blocked clients'],
    { clients: 4 },
    { network: { loss: '20%' }, measure: { from: '8s' } },
  ],
  ['closed-loop clients without any delay', ['instant loop'], { clients: 1, count: 50 }, { processing: [] }],
  ['closed-loop clients with only a think time', [], { clients: 1, think: '100ms' }, { processing: [] }],
])('a run with %s has the load warnings %j', (_, kinds, load, more) => {
  expect(warn(load, more).map(({ kind }) => kind)).toEqual(kinds);
});

test('the saturation warning names the bottleneck, and not another process that has a service time', () => {
  const { run } = runCalls({ clients: 5 }, { processing: [{ time: '1ms' }, { nodes: 1, time: '10ms' }] });
  const [{ evidence }] = findWarnings(run, 'report');
  expect(evidence).toContain(`${run.world.process(1).name} was saturated`);
  expect(evidence).not.toContain('other');
});

const pause = { at: '10s', pause: { nodes: 0, for: '5s' } };

test.each([
  ['a backlog that is still there long after a pause', true, { every: '11ms' }, pause],
  ['a backlog that is soon worked off', false, { every: '16ms' }, pause],
  ['a server that was overloaded before the pause', false, { clients: 5 }, pause],
  ['an overload that begins just after the pause', false, { clients: 5, from: '16s' }, pause],
  ['a fault that has not ended', false, { every: '11ms' }, [pause, { at: '11s', pause: 2 }]],
])('for %s, "the saturation outlasted the fault" is %s', (_, expected, load, faults) => {
  const [{ evidence }] = warn(load, { nodes: 3, duration: '35s', faults });
  expect(evidence.includes('outlasted')).toBe(expected);
});
