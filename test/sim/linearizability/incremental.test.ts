import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { extendOrder, type Order } from '../../../sim/linearizability/incremental.ts';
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
