import { expect, test } from 'vitest';
import { runText } from '../../../support/load-text.ts';

/** The role of the first process that joins after a replica has left. */
function findNewcomer(join: string): string {
  const keys = 'system: news, variant: hardened, nodes: 2, duration: 20s, script: { at: 1s, leave: commission1-1 }';
  const { size } = runText(`{ ${keys} }`).world;
  return runText(`{ ${keys}, ${join} }`).world.process(size).role;
}

test.each([
  ['faults: { at: 10s, join: 1 }', 'client'],
  ['faults: { at: 10s, join: { service: commission1 } }', 'node'],
  ['churn: { joins: 1/s, from: 10s }', 'node'],
])('after a replica has left, %j adds a %s', (join, role) => {
  expect(findNewcomer(join)).toBe(role);
});
