import { expect, test } from 'vitest';
import { explain, modify } from '../../../lib/index.ts';
import { gossip } from '../../../lib/systems.ts';
import { simulate } from '../../../lib/test.ts';

const SONG = { nodes: 4, duration: '6m', script: [{ at: '1m', addFile: { node: 'n1', file: 'song' } }] };
const within = (time: string, property = 'convergence') => ({
  ...SONG,
  expect: [{ [property]: `stable within ${time} of quiescence` }],
});
const resultOf = (scenario: object, system = gossip) => simulate(system, scenario).finish().report.result;

test.each([
  ['1s', 'failed'],
  ['1m', 'passed'],
])('convergence within %s, which is below its time limit, has %s like "all up to date"', (time, result) => {
  expect([resultOf(within(time)), resultOf(within(time, 'all up to date'))]).toEqual([result, result]);
});

test('`why` finds the fault that makes convergence miss a short deadline', async () => {
  const scenario = { ...within('1m'), duration: '130s', faults: [{ at: '59s', isolate: 'n2' }] };
  expect(JSON.stringify((await explain(gossip, scenario)).causes)).toContain('isolate');
});

test.each(['all up to date', 'convergence'])('a peer that stops scanning its folder violates "%s"', (property) => {
  const look = (state, input, ctx, original) => (ctx.nowUs > 50e6 ? state : original(state, input, ctx));
  const lazy = modify(gossip, { name: 'lazy', builtInTimers: { peer: { look } } });
  const scenario = { ...within('4m', property), config: { expiry: 'never' } };
  expect(simulate(lazy, scenario).finish().failures).toEqual([expect.stringContaining('n1 has not published')]);
});

test.each([
  ['is paused', { faults: [{ at: '60.1s', pause: 'n1' }] }],
  ['has a full disk', { faults: [{ at: '60.1s', disk: { nodes: 'n1', writes: 'refused' } }] }],
  ['publishes only on request', { config: { strategy: 'push-pull', updates: 'once' } }],
])('a peer that %s need not publish its folder', (_, more) => {
  const scenario = { ...within('4m', 'all up to date'), variant: 'hardened', config: { expiry: 'never' }, ...more };
  expect(resultOf(scenario)).toBe('passed');
});
