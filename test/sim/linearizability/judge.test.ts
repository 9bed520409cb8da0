import { expect, test } from 'vitest';
import { defineMachine, defineOperations, defineSystem, linearizable, z } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test.ts';
import { indices } from '../../../sim/base/collections.ts';

const REGISTER = {
  initial: 0,
  key: String,
  step: (value, { kind, value: given }, outcome) =>
    kind === 'write' ? given : outcome === null || outcome.value === value ? value : null,
  isUnknown: ({ kind }) => kind === 'timeout',
};

const argument = { value: z.int(), ms: z.int().default(10), ends: z.string().default('value') };

/** Each operation says what it returns, and when. */
const defineScripted = (parts = {}, model = REGISTER) =>
  defineSystem({
    name: 'scripted',
    roles: {
      node: defineMachine({
        start: () => null,
        onOperation(state, { id, operation: { value, ms, ends } }, ctx) {
          ctx.setTimer({ kind: 'respond', id, outcome: { kind: ends, value } }, ms * 1000, id);
          return state;
        },
        onTimer(state, { timer }, ctx) {
          ctx.complete(timer.id, timer.outcome);
          return state;
        },
      }),
    },
    operations: defineOperations({
      read: { description: '', arguments: argument },
      write: { description: '', arguments: argument },
    }),
    properties: { linearizable: linearizable(model) },
    ...parts,
  });

const write = (second: number, value: number, more = {}) => ({ at: `${second}s`, write: { node: 0, value, ...more } });
const read = (second: number, value: number, more = {}) => ({ at: `${second}s`, read: { node: 1, value, ...more } });
const play = (script, system = defineScripted()) =>
  simulate(system, { nodes: 2, duration: '9s', script, expect: { 'correct results': 'always' } }).finish();
const listVerdicts = (run) => run.operations.map(({ judgement }) => judgement.verdict).join(' ');

test.each([
  ['a fresh read', [write(1, 1), read(2, 1)], 'correct correct'],
  ['a stale read', [write(1, 1), read(2, 0)], 'correct wrong'],
  ['results after a wrong one', [write(1, 1), read(2, 0), read(3, 1), read(4, 0)], 'correct wrong correct wrong'],
  ['reads during a write', [write(1, 1, { ms: 5000 }), read(2, 1), read(3, 0)], 'correct correct wrong'],
  ['a slow read of a later write', [read(1, 1, { ms: 3000 }), write(2, 1)], 'correct correct'],
  ['a late effect', [write(1, 1, { ends: 'timeout' }), read(2, 0), read(3, 1)], 'failed correct correct'],
  ['an aborted write', [write(1, 1, { ms: 5000 }), { at: '2s', crash: 0 }, read(3, 1)], 'aborted correct'],
])('the verdicts for %s', (_, script, verdicts) => {
  const run = play(script);
  expect(listVerdicts(run)).toBe(verdicts);
  expect(run.violation('linearizable') !== null).toBe(verdicts.includes('wrong'));
});

test('a system with its own judge keeps it', () => {
  const system = defineScripted({ judge: { verdict: () => ({ verdict: 'correct' }) } });
  expect(listVerdicts(play([write(1, 1), read(2, 0)], system))).toBe('correct correct');
});

test('if the search gives up, the result is not judged, and "correct results" is undecided', () => {
  // Ten concurrent writes have 3.6 million orders, and each one leads to another state.
  const step = (state, { kind, value }) => (kind === 'write' ? (11 * state + value) % 2 ** 40 : null);
  const writes = indices(10).map((index) => write(1, index + 1));
  const run = play([...writes, read(2, 0)], defineScripted({}, { ...REGISTER, step }));
  expect(run.operations.at(-1)?.judgement?.verdict).toBe('not judged');
  expect(run.report.expectations).toMatchObject([{ result: 'undecided' }]);
});
