// What a node and a supernode answer to clients that ask for too much, or in vain.
import { expect, test } from 'vitest';
import { defaultContent } from '../../protocols/supernode/resources.ts';
import type { SupernodeOperation, SupernodeTypes } from '../../protocols/supernode/types.ts';
import type { Effect } from '../../sim/index.ts';
import { idFor, nodeAt, supernodeAt } from '../support/protocols/supernode/harness.ts';

const sought = { id: idFor('a'), name: 'a' };
const reasonsOf = (effects: readonly Effect<SupernodeTypes>[]) =>
  effects.map(({ kind, value }) => (kind === 'complete' ? (value as { reason?: string }).reason : kind));

test.each<[SupernodeOperation, string]>([
  [{ kind: 'search', ...sought }, 'only a supernode can do that'],
  [{ kind: 'searchMany', files: [sought] }, 'only a supernode can do that'],
  [{ kind: 'evaluate' }, 'only a supernode can do that'],
  [{ kind: 'removeResource', name: 'a' }, 'it has no file a'],
  [
    { kind: 'addResource', file: { name: 'own.txt', content: defaultContent('own.txt') } },
    'it has a file own.txt already',
  ],
])('a node refuses %j', (operation, reason) => {
  expect(reasonsOf(nodeAt('described').gets({ kind: 'operation', id: 1, operation }))).toEqual([reason]);
});

test('a supernode refuses what only a node can do', () => {
  const operation = { kind: 'list' } as const;
  expect(reasonsOf(supernodeAt('described').gets({ kind: 'operation', id: 1, operation }))).toEqual([
    'only a node can do that',
  ]);
});

test('a node says why its supernode did not tell it who is alive', () => {
  const tag = { kind: 'alive', operation: 1 } as const;
  const effects = nodeAt('described').gets({ kind: 'failure', to: 0, reason: 'timeout', tag });
  expect(reasonsOf(effects)).toEqual(['timeout']);
});
