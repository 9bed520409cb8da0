/** After an indefinite error a request may have taken effect or not; after a definite one it has not. */
import { describe, expect, test } from 'vitest';
import { ok, runTest, scriptedProgram } from './harness.ts';

const [CRASH, ABORT] = [13, 14];

/** One write that gets an error, and the fields of the reads after it, with and without its effect. */
const CASES = [
  ['g-set', { add: { element: 7 } }, { read: {} }, { value: [7] }, { value: [] }],
  ['pn-counter', { add: { delta: -7 } }, { read: {} }, { value: -7 }, { value: 0 }],
  ['lin-kv', { write: { key: 0, value: 7 } }, { read: { key: 0 } }, { value: 7 }, { type: 'error', code: 20 }],
  ['kafka', { send: { key: 'k', msg: 7 } }, { poll: { offsets: { k: 0 } } }, { msgs: { k: [[0, 7]] } }, { msgs: {} }],
  [
    'txn-rw-register',
    { txn: { txn: [['w', 0, 7]] } },
    { txn: { txn: [['r', 0, null]] } },
    { txn: [['r', 0, 7]] },
    { txn: [['r', 0, null]] },
  ],
] as const;

describe.each(CASES)('%s', (workload, write, read, withEffect, withoutEffect) => {
  function isValid(code: number, response: object): boolean {
    let requests = 0;
    const respond = (type: string) => [{}, { type: 'error', code }][requests++] ?? (type in read ? response : {});
    const program = scriptedProgram((m) => [ok(m, respond(m.body.type))]);
    const script = [write, read].map((request, index) => ({ at: `${index + 1}s`, ...request }));
    const { 'serves requests': _, ...violated } = runTest(program, { workload, nodes: 1 }, 1, { workload: [], script });
    return Object.keys(violated).length === 0;
  }

  test('an unknown result allows both', () => {
    expect([isValid(CRASH, withEffect), isValid(CRASH, withoutEffect)]).toEqual([true, true]);
  });

  test('a refusal allows no effect', () => {
    expect([isValid(ABORT, withEffect), isValid(ABORT, withoutEffect)]).toEqual([false, true]);
  });
});
