import { expect, test } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { copies } from '../../support/systems/copies.ts';

test.each([
  [2, ['any 2', 'rest']],
  [2, ['rest', 'any 5']],
  [2, ['any', 'any']],
  [2, [0, 'any']],
  [3, ['any 2', 'any 2', 'rest']],
])('a partition of %i nodes into %j separates each pair', (nodes, partition) => {
  for (let seed = 1; seed <= 6; seed++) {
    const { world } = simulate(copies, { nodes, seed, faults: [{ at: 0, partition }] }).runUntil('1s').simulation;
    for (let from = 0; from < nodes; from++) expect(world.reachable(from, (from + 1) % nodes)).toBe(false);
  }
});
