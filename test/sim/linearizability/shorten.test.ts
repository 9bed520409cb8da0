import { expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { checkLinearizability, formatViolation } from '../../../sim/linearizability/linearizability.ts';
import { item, register } from './register.ts';

const LENGTH = 4_300;

/** Operations one after the other, and at last a read of a value that was never written. */
function longViolation(writeEvery: number) {
  const valueAt = (id: number) => Math.floor(id / writeEvery);
  const history = indices(LENGTH).map((id) =>
    item(id, id % writeEvery === 0 ? 'write' : 'read', valueAt(id), 2 * id, 2 * id + 1),
  );
  const model = register();
  const found = checkLinearizability(model, [...history, item(LENGTH, 'read', -1, 2 * LENGTH, 2 * LENGTH + 1)]);
  return { found, steps: model.steps };
}

test('a long history is shortened to the operation that matters, in a few passes', () => {
  const { found, steps } = longViolation(1_000);
  expect(found).toMatchObject({ kind: 'violated', core: [{ id: LENGTH }] });
  expect(steps).toBeLessThan(50 * LENGTH);
});

test('one that stays long is shown by its end', () => {
  const { found, steps } = longViolation(2);
  const lines = formatViolation(found, ({ operation }) => `${operation.kind} ${operation.value}`, String).split('\n');
  expect(lines.length).toBeLessThan(50);
  expect(lines[1]).toMatch(/\d+ earlier ones/);
  expect(lines.at(-1)).toMatch(/read -1$/);
  expect(steps).toBeLessThan(50 * LENGTH);
});
