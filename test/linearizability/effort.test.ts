/** How much the checker searches, and what exactly it finds. A budget makes sense only if the steps stay the same. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { extendOrder, type IdentifiedEntry, type Order } from '../../sim/linearizability/incremental.ts';
import { checkLinearizability, DEFAULT_BUDGET, formatViolation } from '../../sim/linearizability/linearizability.ts';
import { linearizable } from '../../sim/linearizability/linearizable.ts';
import type { History, SequentialModel } from '../../sim/linearizability/model.ts';
import { Stream } from '../../sim/random/stream.ts';
import { hashed } from '../engine/support/hash.ts';

type Operation = { readonly kind: 'read' | 'write' | 'append'; readonly value: number; readonly key: string };
type Outcome = { readonly kind: 'done'; readonly value: number };
type Model = SequentialModel<number, Operation, Outcome>;
type Item = IdentifiedEntry<Operation, Outcome>;

/** A register that counts its steps. To append is to add a digit, so each order leads to another state. */
function register(parts: Partial<Model> = {}): Model & { steps: number } {
  return {
    steps: 0,
    initial: 0,
    step(state, { kind, value }, outcome) {
      this.steps++;
      if (kind === 'read') return outcome === null || outcome.value === state ? state : null;
      return kind === 'write' ? value : 10 * state + value;
    },
    key: String,
    part: ({ key }) => key,
    reads: ({ kind }) => kind === 'read',
    ...parts,
  };
}

function item(id: number, kind: Operation['kind'], value: number, start: number, end: number | null, key = ''): Item {
  return { id, operation: { kind, value, key }, outcome: end === null ? null : { kind: 'done', value }, start, end };
}

function randomHistory(random: Stream, keys: readonly string[]): readonly Item[] {
  return indices(2 + random.int(12)).map((id) => {
    const start = random.int(12);
    const end = random.chance(0.25) ? null : start + random.int(8);
    const made = item(id, random.pick(['read', 'write', 'write']), random.int(3), start, end, random.pick(keys));
    return { ...made, guess: random.chance(0.3) ? start + 1 : null };
  });
}

/** Appends at the same time, and a read that no order explains. */
const tangle = (count: number, key = '') => [
  ...indices(count).map((id) => item(id, 'append', id + 1, 10, 20, key)),
  item(count, 'read', -1, 30, 40, key),
];

describe('the search', () => {
  test('finds the same orders and cores with the same steps in every version', () => {
    const random = new Stream(11);
    const ofValue = (wanted: number) => (history: History<Operation, Outcome>) =>
      history.filter(({ operation }) => operation.kind !== 'read' || operation.value === wanted);
    const model = register({ narrowings: () => [0, 1, 2].map(ofValue) });
    const results = indices(400).map((i) =>
      checkLinearizability(model, randomHistory(random, i % 4 ? [''] : ['a', 'b'])),
    );
    const violated = results.filter(({ kind }) => kind === 'violated').length;
    expect(`${violated} violated, ${model.steps} steps, ${hashed(results)}`).toMatchInlineSnapshot(
      `"159 violated, 37041 steps, ae667fcd"`,
    );
  });

  test('may use all of its budget, and no more', () => {
    const history = indices(3).map((id) => item(id, 'write', id, id, id));
    expect(checkLinearizability(register(), history, { budget: 3 })).toEqual({
      kind: 'linearizable',
      order: [0, 1, 2],
      steps: 3,
    });
    expect(checkLinearizability(register(), history, { budget: 2 })).toEqual({ kind: 'undecided', part: '', steps: 2 });
    expect(DEFAULT_BUDGET).toBe(1_000_000);
  });

  test('names the first part that is undecided, unless a later one is violated', () => {
    const undecided = [...tangle(3, 'a'), ...tangle(3, 'b')];
    const check = (history: readonly Item[]) => checkLinearizability(register(), history, { budget: 5 });
    expect(check(undecided)).toEqual({ kind: 'undecided', part: 'a', steps: 5 });
    expect(check([...undecided, ...tangle(0, 'c')])).toMatchObject({ kind: 'violated', part: 'c', of: 1, steps: 11 });
  });

  test('has a fiftieth of the budget, and at least 2,000 steps, for each try to shorten a violation', () => {
    const stepsWith = (budget: number) => {
      const model = register();
      checkLinearizability(model, tangle(6), { budget });
      return model.steps;
    };
    // The search itself takes 2,676 steps. Seven shorter histories keep the read, and use up their share.
    const [least, same, more] = [50_000, 100_000, 105_000].map(stepsWith);
    expect([same - least, more - least]).toEqual([0, 7 * 100]);
    expect(least).toMatchInlineSnapshot(`16700`);
  });
});

test('a violation is printed in the order of starts, with operations that are still open', () => {
  const core = [item(0, 'read', 1, 5, 6), item(1, 'write', 2, 3, null)];
  const violation = { kind: 'violated', part: '', core, others: [], of: 4, steps: 0 } as const;
  expect(formatViolation(violation, ({ operation }) => operation.kind, String)).toBe(
    'no order explains 2 of 4 operations:\n  3 … open  write\n  5 … 6  read',
  );
});

describe('an order that grows', () => {
  type Found = Order<number, Operation, Outcome>;
  const idsOf = (order: Found): number[] => (order === null ? [] : [...idsOf(order.before), order.recorded.id]);
  const orderIn = (found: ReturnType<typeof extendOrder<number, Operation, Outcome>>) =>
    typeof found === 'string' ? null : found.order;

  test('is the same, with the same steps, in every version', () => {
    const random = new Stream(12);
    const model = register();
    const results = indices(200).map(() => {
      const history = randomHistory(random, ['']);
      let order: Found = null;
      return indices(20).map((now) => {
        const ended = history.filter(({ end }) => end === now);
        const running = history.filter(({ start, end }) => start <= now && (end ?? Infinity) > now);
        const found = extendOrder(
          model,
          order,
          ended,
          running.map((each) => ({ ...each, end: null, outcome: null })),
        );
        order = orderIn(found) ?? order;
        return typeof found === 'string' ? found : idsOf(order);
      });
    });
    expect(`${model.steps} steps, ${hashed(results)}`).toMatchInlineSnapshot(`"10981 steps, 9b6957c0"`);
  });

  test('goes back by 0, 4, 20 and 84 operations, and then to the start', () => {
    const model = register();
    const order = orderIn(
      extendOrder(
        model,
        null,
        indices(100).map((id) => item(id, 'write', id, id, id)),
        [],
      ),
    );
    model.steps = 0;
    expect(extendOrder(model, order, [item(100, 'read', -1, 100, 100)], [])).toBe('violated');
    expect(model.steps).toBe(1 + 5 + 21 + 85 + 101);
  });

  test('goes further back after 10,000 steps', () => {
    const model = register();
    const first = item(9, 'write', 0, 0, 0);
    const order = orderIn(extendOrder(model, null, [first], []));
    model.steps = 0;
    expect(extendOrder(model, order, tangle(7), [])).toBe('violated');
    // All orders of up to 7 appends, the read after each full one, and the first write.
    expect(model.steps).toBe(10_000 + 13_699 + 5_040 + 1);
  });
});

describe('the property', () => {
  const recordOf = ({ id, operation, outcome, start, end }: Item) =>
    ({ id, issuer: id, operation, outcome, startUs: start, endUs: end ?? 99 }) as const;
  const worldOf = (ended: readonly object[], pending: readonly object[] = []) =>
    ({ ended: () => ended, pending: () => pending, process: (address: number) => ({ name: `n${address}` }) }) as never;

  test('takes steps only for operations that have ended since its last check', () => {
    const model = register();
    const { check } = linearizable(model);
    const records = indices(4).map((id) => recordOf(item(id, 'write', id, id, id, id === 1 ? 'b' : 'a')));
    const steps = [2, 2, 4, 4].map((count) => check(worldOf(records.slice(0, count)), null) ?? model.steps);
    // One step to find the place of each, and one to keep its state.
    expect(steps).toEqual([4, 4, 8, 8]);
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
