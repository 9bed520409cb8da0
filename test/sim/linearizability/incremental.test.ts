import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { extendOrder, type Order } from '../../../sim/linearizability/incremental.ts';
import { checkLinearizability } from '../../../sim/linearizability/linearizability.ts';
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

describe('an order that grows', () => {
  type Found = Order<number, Operation, Outcome>;
  const entriesOf = (order: Found): Item[] => (order === null ? [] : [...entriesOf(order.before), order.recorded]);
  const orderIn = (found: ReturnType<typeof extendOrder<number, Operation, Outcome>>) =>
    typeof found === 'string' ? null : found.order;

  test('is valid after each instant, until a full search finds a violation too', async () => {
    await fc.assert(
      fc.property(anyHistory(['']), (history) => {
        let order: Found = null;
        for (const now of indices(20)) {
          const past = history.filter(({ end }) => end !== null && end <= now);
          const ended = past.filter(({ end }) => end === now);
          const running = history
            .filter(({ start, end }) => start <= now && (end ?? Infinity) > now)
            .map((each) => ({ ...each, end: null, outcome: null }));
          const found = extendOrder(register(), order, ended, running);
          if (typeof found === 'string') {
            expect(found).toBe(checkLinearizability(register(), [...past, ...running]).kind);
            return;
          }
          order = found.order;
          expect(isValidOrder(entriesOf(order), past)).toBe(true);
        }
      }),
      { numRuns: 200 },
    );
  });

  test('finds a violation after a long order in a linear number of steps', () => {
    const model = register();
    const writes = indices(100).map((id) => item(id, 'write', id, id, id));
    const order = orderIn(extendOrder(model, null, writes, []));
    model.steps = 0;
    expect(extendOrder(model, order, [item(100, 'read', -1, 100, 100)], [])).toBe('violated');
    expect(model.steps).toBeLessThan(5 * writes.length);
  });

  test('finds a violation that takes a long search', () => {
    const model = register();
    const order = orderIn(extendOrder(model, null, [item(9, 'write', 0, 0, 0)], []));
    expect(extendOrder(model, order, tangle(7), [])).toBe('violated');
  });
});
