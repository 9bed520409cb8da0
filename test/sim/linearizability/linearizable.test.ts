/** The property `linearizable` of a system of your own: what it tells, and how it goes on after a rewind. */
import { describe, expect } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { indices } from '../../../sim/base/collections.ts';
import type { OperationRecord, SequentialModel, World } from '../../../sim/index.ts';
import { linearizable } from '../../../sim/linearizability/linearizable.ts';
import { isLong } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { laggingStore } from './lagging-store.ts';
import { type Item, item, register } from './register.ts';

describe('the property', () => {
  type Operation = { readonly kind: 'read' | 'write'; readonly key?: string; readonly value?: number };
  type Outcome = { readonly kind: 'done' | 'value'; readonly value?: number };

  const register: SequentialModel<number, Operation, Outcome> = {
    initial: 0,
    step: (state, { kind, value = 0 }, outcome) =>
      kind === 'write' ? value : outcome === null || outcome.value === state ? state : null,
    key: String,
    part: ({ key = '' }) => key,
    reads: ({ kind }) => kind === 'read',
  };

  const record = (id: number, startUs: number, endUs: number | null, operation: Operation, outcome: Outcome | null) =>
    ({ id, issuer: id % 2, operation, outcome, startUs, endUs }) as OperationRecord;
  const write = (id: number, startUs: number, endUs: number | null, value: number, key?: string) =>
    record(id, startUs, endUs, { kind: 'write', value, ...(key && { key }) }, endUs === null ? null : { kind: 'done' });
  const read = (id: number, startUs: number, endUs: number, value: number, key?: string) =>
    record(id, startUs, endUs, { kind: 'read', ...(key && { key }) }, { kind: 'value', value });

  function worldOf(ended: readonly OperationRecord[], pending: readonly OperationRecord[] = []): World {
    return {
      ended: () => ended,
      pending: () => pending,
      process: (address: number) => ({ name: `n${address}` }),
    } as unknown as World;
  }

  const check = (ended: readonly OperationRecord[], pending?: readonly OperationRecord[]) =>
    linearizable(register).check(worldOf(ended, pending) as never, null);

  test('says what it is, and that only answers can break it', () => {
    expect(linearizable(register)).toMatchObject({
      description:
        'Linearizability: each operation appears to take effect atomically, at some instant between its invocation and its response.',
      aboutAnswers: true,
    });
  });

  test('holds if an order explains all answers', () => {
    expect(check([])).toBeNull();
    expect(check([write(0, 0, 1_000, 5), read(1, 2_000, 3_000, 5)])).toBeNull();
    // A write whose process ended, or that is still under way, may have taken effect.
    expect(check([write(0, 0, null, 5), read(1, 2_000, 3_000, 5)])).toBeNull();
    expect(check([read(1, 2_000, 3_000, 5)], [write(0, 0, null, 5)])).toBeNull();
  });

  test('names the few operations that no order explains, with processes and times', () => {
    const ended = [
      write(0, 0, 1_000, 5),
      write(3, 500, null, 9),
      write(4, 1_000, 1_500, 1, 'b'),
      read(1, 2_000, 3_000, 4),
    ];
    expect(check(ended)).toEqual({
      message: 'no order explains 1 of 3 operations\n  2ms … 3ms  n1: read → value {"value":4}',
      processes: [],
    });
    expect(check([write(0, 0, 1_000, 5, 'b'), read(1, 2_000, 3_000, 0, 'b')])?.message).toBe(
      'no order explains 2 of 2 operations on b\n  0us … 1ms  n0: write {"value":5,"key":"b"} → done\n  2ms … 3ms  n1: read {"key":"b"} → value {"value":0}',
    );
  });

  test('has a hint if a state of the model is null', () => {
    const property = linearizable({ ...register, initial: null });
    expect(property.check(worldOf([read(0, 0, 1, null)]), null).message).toContain('hint: the initial state');
  });

  // A million steps take seconds.
  test.runIf(isLong)('gives up if too many operations ran at the same time', () => {
    // Ten writes have 3.6 million orders, and each one leads to another state.
    const writes = Array.from({ length: 10 }, (_, id) => write(id, 0, 1_000_000, id + 1));
    const tangled: SequentialModel<number, Operation, Outcome> = {
      ...register,
      step: (state, { kind, value = 0 }) => (kind === 'write' ? (11 * state + value) % 2 ** 40 : null),
    };
    expect(linearizable(tangled).check(worldOf([...writes, read(10, 0, 1_000_000, 0)]) as never, null)).toEqual({
      message: 'the linearizability check gave up: too many concurrent operations',
      processes: [],
      gaveUp: true,
    });
  });

  test('keeps a violation, and continues on another branch from what both have', () => {
    const property = linearizable(register);
    const first = write(0, 0, 1_000, 5);
    const wrong = read(1, 2_000, 3_000, 4);
    const next = () => read(3, 4_000, 5_000, 5);
    const checks = [[first], [first, wrong], [first, wrong, next()], [first, next()], [first]].map(
      (ended) => property.check(worldOf(ended) as never, null)?.message.split('\n')[0] ?? null,
    );
    const found = 'no order explains 1 of 2 operations';
    expect(checks).toEqual([null, found, found, null, null]);
  });
});

describe('the property, with a register that counts its steps', () => {
  const recordOf = ({ id, operation, outcome, start, end }: Item) =>
    ({ id, issuer: id, operation, outcome, startUs: start, endUs: end ?? 99 }) as const;
  const worldOf = (ended: readonly object[], pending: readonly object[] = []) =>
    ({ ended: () => ended, pending: () => pending, process: (address: number) => ({ name: `n${address}` }) }) as never;

  test('takes a bounded number of steps for each operation, however often it is checked', () => {
    const model = register();
    const { check } = linearizable(model);
    const records = indices(100).map((id) => recordOf(item(id, 'write', id, id, id, id % 3 === 1 ? 'b' : 'a')));
    for (const count of indices(records.length)) expect(check(worldOf(records.slice(0, count + 1)), null)).toBeNull();
    expect(model.steps).toBeLessThan(5 * records.length);
  });

  test('remembers an operation whose process ended, and uses it only for its own part', () => {
    const lost = recordOf(item(0, 'write', 5, 0, null, 'a'));
    const holdsAfter = (key: string) => {
      const { check } = linearizable(register());
      check(worldOf([lost]), null);
      return check(worldOf([lost, recordOf(item(1, 'read', 5, 100, 101, key))]), null) === null;
    };
    expect([holdsAfter('a'), holdsAfter('b')]).toEqual([true, false]);
  });

  test('uses the words of the system', () => {
    const { check } = linearizable(register(), {
      operation: ({ kind }, nameOf) => `${kind} at ${nameOf?.(7)}`,
      outcome: ({ value }, nameOf) => `${value} from ${nameOf?.(8)}`,
    });
    expect(check(worldOf([recordOf(item(1, 'read', 5, 2, 3))]), null)).toEqual({
      message: 'no order explains 1 of 1 operations\n  2us … 3us  n1: read at n7 → 5 from n8',
      processes: [],
    });
  });
});

describe('the property, with closed-loop clients', () => {
  const findViolation = (lagMs: number, access: object, more = {}) => {
    const scenario = { system: 'lagging-store', nodes: 1, duration: '100ms', config: { lagMs }, workload: { access } };
    return simulate(laggingStore, JSON.stringify({ ...scenario, ...more }))
      .finish()
      .violation('linearizable');
  };

  test.prop([fc.integer({ min: 0, max: 20 }), fc.integer({ min: 1, max: 3 })], { numRuns: 20 })(
    'fails just if a write is applied after its response, both with `think: 0` and with `think: 1us`',
    (lagMs, clients) => {
      const fails = (think) =>
        findViolation(lagMs, { clients, think }, { expect: { linearizable: 'always' } }) !== null;
      expect([fails(0), fails('1us')]).toEqual([lagMs > 10, lagMs > 10]);
    },
  );

  test('shows the times of a stale read, also if it is first checked at the end', () => {
    expect(findViolation(15, { clients: 1 })).toMatch(/0us … 10ms .*\n +10ms … 20ms /);
  });
});
