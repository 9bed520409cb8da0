import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { checkLinearizability, formatViolation } from '../../../sim/linearizability/linearizability.ts';
import type { History } from '../../../sim/linearizability/model.ts';
import {
  anyHistory,
  type Item,
  isValidOrder,
  item,
  type Operation,
  type Outcome,
  register,
  tangle,
} from './register.ts';

describe('the search', () => {
  test('finds a valid order for each part, or a core that is violated by itself, with guesses and narrowings', async () => {
    const ofValue = (wanted: number) => (history: History<Operation, Outcome>) =>
      history.filter(({ operation }) => operation.kind !== 'read' || operation.value === wanted);
    const model = register({ narrowings: () => [0, 1, 2].map(ofValue) });
    await fc.assert(
      fc.property(fc.oneof(anyHistory(['a']), anyHistory(['a', 'b'])), (history) => {
        const found = checkLinearizability(model, history);
        const withoutGuesses = history.map((each) => ({ ...each, guess: null }));
        expect(found.kind).toBe(checkLinearizability(register(), withoutGuesses).kind);
        if (found.kind === 'violated') {
          expect(checkLinearizability(register(), [...found.core, ...found.others]).kind).toBe('violated');
          return;
        }
        const order = found.order.map((index) => history[index]);
        for (const key of ['a', 'b']) {
          const isInPart = ({ operation }: Item) => operation.key === key;
          expect(isValidOrder(order.filter(isInPart), history.filter(isInPart))).toBe(true);
        }
      }),
      { numRuns: 400 },
    );
  });

  test.each([
    [7, 'linearizable'],
    [99, 'violated'],
  ])('decides a history with 40 writes of unknown outcome, whose last read returns %i', (value, kind) => {
    const unknown = indices(40).map((id) => item(id, 'write', id + 1, id, null));
    const reads = [item(40, 'read', 40, 50, 51), item(41, 'read', 3, 52, 53), item(42, 'read', value, 54, 55)];
    expect(checkLinearizability(register(), [...unknown, ...reads]).kind).toBe(kind);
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
