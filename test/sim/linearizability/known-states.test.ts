import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { createNode, KnownStates } from '../../../sim/linearizability/known-states.ts';
import { findOrder } from '../../../sim/linearizability/search.ts';

/** A counter modulo 5, in a new object after each step. An operation adds, and may have seen the sum. */
const counter = {
  initial: { sum: 0 },
  step: ({ sum }, added: number, seen: number | null) =>
    seen === null || seen === sum ? { sum: (sum + added) % 5 } : null,
  key: ({ sum }) => String(sum),
};

test('known steps lead to the states that the model gives, and only equal states are identified', async () => {
  const entry = fc.record({ operation: fc.nat(4), outcome: fc.option(fc.nat(4), { freq: 2 }) });
  const walk = fc.array(fc.tuple(fc.nat(), fc.nat(3), fc.boolean()), { minLength: 30, maxLength: 60 });
  await fc.assert(
    fc.property(fc.array(entry, { minLength: 4, maxLength: 4 }), walk, (history, moves) => {
      const known = new KnownStates(counter, history as never);
      const nodes = [createNode(counter.initial)];
      for (const [from, index, compares] of moves) {
        const node = nodes[from % nodes.length];
        const after = known.step(node, index);
        expect(after?.state ?? null).toEqual(
          counter.step(node.state, history[index].operation, history[index].outcome),
        );
        if (after === null) continue;
        nodes.push(after);
        if (compares) expect(known.identify(after) === known.identify(node)).toBe(after.state.sum === node.state.sum);
      }
    }),
  );
});

test('a search that backtracks through few states steps the model rarely', () => {
  const step = vi.fn(counter.step);
  const lost = Array.from({ length: 10 }, (_, i) => ({ operation: 1 + (i % 4), outcome: null, start: 0, end: null }));
  const impossible = { operation: 0, outcome: 9, start: 1, end: 2 };
  const { kind, steps } = findOrder({ ...counter, step }, [...lost, impossible], 1_000_000);
  expect(kind).toBe('violated');
  expect(step.mock.calls.length).toBeLessThan(steps / 4);
});
