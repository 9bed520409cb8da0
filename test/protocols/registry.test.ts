import { expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { systems, systemsIn } from '../../protocols/registry.ts';

test('a module exports each system once, and other values are no systems', () => {
  expect(
    systemsIn({ chord, default: chord, none: null, text: 'roles', roles: { roles: {} }, other: { configure: 1 } }),
  ).toEqual([chord]);
  expect([...systems.keys()]).toEqual(['supernode', 'chord', 'superpeer', 'news', 'gossip']);
});
