import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CIRCULAR, withoutCycles } from '../../../sim/base/cycles.ts';

test('a value without a cycle stays the same object, also with a shared part', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (part) => {
      const value = { first: part, second: [part, Number.NaN] };
      expect(withoutCycles(value)).toBe(value);
    }),
  );
});

test('a tree loses only its parent pointers', () => {
  const root = { name: 'root', children: [] };
  root.children.push({ name: 'leaf', parent: root });
  expect(withoutCycles(root)).toEqual({ name: 'root', children: [{ name: 'leaf', parent: CIRCULAR }] });
  expect(root.children[0].parent).toBe(root);
});

test('a complete graph has each node once', () => {
  const nodes = Array.from({ length: 30 }, (_, id) => ({ id, neighbours: [] }));
  for (const node of nodes) node.neighbours.push(...nodes);
  expect(JSON.stringify(withoutCycles(nodes)).match(/"id"/g)).toHaveLength(30);
});

test('a long linked list does not overflow the stack', () => {
  const list = Array.from({ length: 100_000 }).reduce((next) => ({ next }), null);
  expect(withoutCycles(list) === list).toBe(true);
});
