/** The checkers of transactions, against a search over all serial orders, and on textbook anomalies. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Request } from '../../../extensions/maelstrom/types.ts';
import type { DataType, MicroOperation } from '../../../extensions/maelstrom/workloads/txn-history.ts';
import { CASE_FACTOR } from '../../support/long.ts';
import { ok, runTest, scriptedProgram } from './harness.ts';
import { findViolations, OK, REFUSED, toRequest, UNKNOWN } from './transactions.ts';

type Store = Readonly<Record<number, unknown>>;

/** Runs the steps on a store. @returns them with the values of the reads, and the store afterwards. */
function execute(steps: readonly MicroOperation[], before: Store): [MicroOperation[], Store] {
  const store = { ...before };
  const done = steps.map(([action, key, value]): MicroOperation => {
    if (action === 'r') return [action, key, store[key] ?? null];
    store[key] = action === 'w' ? value : [...((store[key] ?? []) as unknown[]), value];
    return [action, key, value];
  });
  return [done, store];
}

/** Tries every order of the successful transactions and of any of those with an unknown result. */
function hasSerialOrder(rest: readonly Request[], isStrict: boolean, store: Store = {}): boolean {
  const successful = rest.filter(({ outcome }) => outcome.kind === 'ok');
  if (successful.length === 0) return true;
  return rest.some((next) => {
    const { outcome, operation, startUs } = next;
    if (outcome.kind === 'refused' || (isStrict && successful.some(({ endUs }) => endUs < startUs))) return false;
    const [done, after] = execute(operation.txn, store);
    if (outcome.kind === 'ok' && JSON.stringify(done) !== JSON.stringify(outcome.body.txn)) return false;
    return hasSerialOrder(
      rest.filter((other) => other !== next),
      isStrict,
      after,
    );
  });
}

const draft = fc.record({
  steps: fc.array(
    fc.record({ writes: fc.boolean(), key: fc.nat(1), age: fc.constantFrom(0, 0, 0, 0, 0, 0, 1, 2, 3) }),
    {
      minLength: 1,
      maxLength: 3,
    },
  ),
  startUs: fc.nat(6),
  lengthUs: fc.nat(3),
  kind: fc.constantFrom(OK, OK, OK, OK, OK, UNKNOWN, REFUSED),
  /** Its snapshot is so many transactions old, and it forgets their writes. */
  lag: fc.constantFrom(0, 0, 0, 0, 1, 2),
  commits: fc.constantFrom(true, true, true, false),
});

/** A faulty store runs the transactions in turn. A step may also see the store as it was some steps ago. */
function toHistory(type: DataType, drafts): Request[] {
  const [commits, states]: Store[][] = [[{}], [{}]];
  let [value, lastStartUs] = [0, 0];
  return drafts.map(({ steps, startUs, lengthUs, kind, lag, commits: isKept }, id) => {
    let store = commits.at(-1 - lag) ?? {};
    const done = steps.map(({ writes, key, age }) => {
      if (!writes) return execute([['r', key, null]], age === 0 ? store : (states.at(-1 - age) ?? {}))[0][0];
      const step: MicroOperation = [type === 'list' ? 'append' : 'w', key, ++value];
      store = execute([step], store)[1];
      states.push(store);
      return step;
    });
    if (isKept || kind === OK) commits.push(store);
    // No store can return a value before a client has sent it.
    lastStartUs = Math.max(lastStartUs, startUs + id);
    return toRequest(id, done, startUs + id, lastStartUs + lengthUs, kind);
  });
}

describe.each(['list', 'register'] as const)('over a %s', (type) => {
  test.each(['serializable', 'strict-serializable'] as const)(
    'a history is %s if a serial order exists',
    async (model) => {
      const verdicts = { true: 0, false: 0 };
      const agrees = (drafts) => {
        const history = toHistory(type, drafts);
        const isValid = hasSerialOrder(history, model === 'strict-serializable');
        verdicts[`${isValid}`]++;
        expect(Object.keys(findViolations(type, model, history)).length === 0).toBe(isValid);
      };
      const numRuns = 1000 * CASE_FACTOR;
      await fc.assert(fc.property(fc.array(draft, { minLength: 2, maxLength: 6 }), agrees), { seed: 72, numRuns });
      expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(numRuns / 5);
    },
  );
});

/** `w0=1 r0=1 | a1=2 r1=1,2 r0=`: concurrent transactions; after `;` the next ones begin when these have ended. */
function parseHistory(type: DataType, text: string): Request[] {
  const toStep = (word: string): MicroOperation => {
    const [key, values] = [Number(word[1]), JSON.parse(`[${word.slice(3)}]`)];
    if (word[0] !== 'r') return [word[0] === 'a' ? 'append' : 'w', key, values[0]];
    return ['r', key, type === 'list' && values.length > 0 ? values : (values[0] ?? null)];
  };
  let id = 0;
  return text
    .split(' ; ')
    .flatMap((phase, time) =>
      phase.split(' | ').map((each) => toRequest(++id, each.split(' ').map(toStep), 2 * time, 2 * time + 1, OK)),
    );
}

const MODELS = ['read-uncommitted', 'read-committed', 'serializable', 'strict-serializable'] as const;

test.each<[string, DataType, string, (typeof MODELS)[number]]>([
  ['did not read its own write', 'register', 'w0=1 r0=', 'read-uncommitted'],
  ['writes only later', 'register', 'r0=1 w0=1', 'read-uncommitted'],
  ['dirty write', 'register', 'w0=1 r0=2 w0=3 | w0=2', 'read-uncommitted'],
  ['did not read its own write', 'list', 'a0=1 a0=2 r0=2', 'read-uncommitted'],
  ['writes only later', 'list', 'r0=1 a0=1', 'read-uncommitted'],
  ['dirty write', 'list', 'a0=1 r0=1,2 | a0=2', 'read-uncommitted'],
  ['an element twice', 'list', 'a0=1 | r0=1,1', 'read-uncommitted'],
  ['(G0)', 'list', 'a0=1 a0=3 | a0=2 ; r0=1,2,3', 'read-uncommitted'],
  ['(G0)', 'list', 'a0=1 a1=1 | a0=2 a1=2 ; r0=1,2 r1=2,1', 'read-uncommitted'],
  ['neither is a prefix', 'list', 'a0=1 | a0=2 | r0=1,2 | r0=2,1', 'read-committed'],
  ['without the earlier one', 'list', 'a0=1 a0=2 | r0=2', 'read-committed'],
  ['overwrote before it ended', 'list', 'a0=1 a0=2 | r0=1', 'read-committed'],
  ['(G1c)', 'list', 'a0=1 r1=1 | a1=1 r0=1', 'read-committed'],
  ['(G-single)', 'list', 'a0=1 a1=1 | r0= r1=1', 'serializable'],
  ['(G2-item)', 'list', 'r0= a1=1 | r1= a0=1', 'serializable'],
  ['(G2-item)', 'register', 'w0=1 ; r0=1 w0=2 | r0=1 w0=3', 'serializable'],
  ['no serial order', 'register', 'w0=1 w1=1 | w0=2 w1=2 | r0=1 r1=2', 'serializable'],
  ['(G-single-realtime)', 'list', 'a0=1 ; r0=', 'strict-serializable'],
  ['agrees with real time', 'register', 'w0=1 ; w0=2 ; r0=1', 'strict-serializable'],
])('"%s" is found over a %s in %s, from %s on', (sentence, type, text, weakest) => {
  const found = MODELS.map((model) => Object.values(findViolations(type, model, parseHistory(type, text))).join());
  const index = MODELS.indexOf(weakest);
  expect(found.map((each) => each !== '')).toEqual(MODELS.map((_, each) => each >= index));
  expect(found[index]).toContain(sentence);
});

test('a cycle is shown with the reason for each edge', () => {
  const history = parseHistory('list', 'a0=1 ; a1=2 | r1=2 r0=');
  expect(findViolations('list', 'strict-serializable', history)['strictly serializable'].split('\n').slice(1)).toEqual([
    '  #1 at n0: [["append",0,1]]',
    '    real time: #1 ended before #3 began',
    '  #3 at n0: [["r",1,[2]],["r",0,null]]',
    '    rw: #3 did not yet see 1 of key 0, which #1 wrote',
  ]);
});

test.each([
  ['txn-rw-register', 'w'],
  ['txn-list-append', 'append'],
])('in %s, a read must see a write that ended earlier in the same microsecond', (workload, write) => {
  const forgetful = scriptedProgram((m) => [ok(m, { txn: m.body.txn })]);
  const script = [
    [write, 0, 1],
    ['r', 0, null],
  ].map((step) => ({ at: '1s', txn: { node: 'n0', txn: [step] } }));
  const options = { workload, nodes: 1, consistencyModels: ['strict-serializable'] };
  const found = runTest(forgetful, options, 1, { workload: [], script });
  expect(Object.keys(found)).toEqual(['strictly serializable']);
});
