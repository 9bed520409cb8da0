import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { checkLinearizability, formatViolation } from '../../../sim/linearizability/linearizability.ts';
import type { History } from '../../../sim/linearizability/model.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { hashed } from '../../support/engine/hash.ts';
import { type Item, item, type Operation, type Outcome, register, tangle } from './register.ts';

function randomHistory(random: Stream, keys: readonly string[]): readonly Item[] {
  return indices(2 + random.int(12)).map((id) => {
    const start = random.int(12);
    const end = random.chance(0.25) ? null : start + random.int(8);
    const made = item(id, random.pick(['read', 'write', 'write']), random.int(3), start, end, random.pick(keys));
    return { ...made, guess: random.chance(0.3) ? start + 1 : null };
  });
}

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
  });

  test('names the first part that is undecided, unless a later one is violated', () => {
    const undecided = [...tangle(3, 'a'), ...tangle(3, 'b')];
    const check = (history: readonly Item[]) => checkLinearizability(register(), history, { budget: 5 });
    expect(check(undecided)).toEqual({ kind: 'undecided', part: 'a', steps: 5 });
    expect(check([...undecided, ...tangle(0, 'c')])).toMatchObject({ kind: 'violated', part: 'c', of: 1 });
  });

  test('spends less than another budget on shortening a violation', () => {
    const model = register();
    const budget = 50_000;
    expect(checkLinearizability(model, tangle(7), { budget }).kind).toBe('violated');
    expect(model.steps).toBeLessThan(2 * budget);
  });
});

test('a violation is printed in the order of starts, with operations that are still open', () => {
  const core = [item(0, 'read', 1, 5, 6), item(1, 'write', 2, 3, null)];
  const violation = { kind: 'violated', part: '', core, others: [], of: 4, steps: 0 } as const;
  expect(formatViolation(violation, ({ operation }) => operation.kind, String)).toBe(
    'no order explains 2 of 4 operations:\n  3 … open  write\n  5 … 6  read',
  );
});
