/** What supernode says about settings that it cannot take, next to those that it just takes. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { supernode } from '../../protocols/supernode/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';

const SCENARIOS = [
  'config: { healthEvery: 2s, healthTimeout: 1999ms }',
  'config: { healthEvery: 2s, healthTimeout: 2s }',
  'config: { healthEvery: 5s, forgottenAfter: 5001ms }',
  'config: { healthEvery: 5s, forgottenAfter: 5s }',
  'config: { wanted: ["a b"] }',
  'config: { filesPerNode: 3, catalogue: 2 }',
  'config: { supernodes: 2 }, participants: { one: { role: supernode } }',
  'participants: { one: { role: node, supernode: two } }',
  'script: [{ at: 1s, find: { node: node-1, resource: file-1.txt } }]',
  'script: [{ at: 1s, find: { node: node-1, resource: song.mp3 } }]',
  'script: [{ at: 1s, removeResource: { node: supernode-1 } }]',
  'script: [{ at: 1s, scale: { nodes: 2 } }]',
  'script: [{ at: 1s, scale: { users: 2 } }]',
];

test('the problems have not changed', async () => {
  await expect(problemsIn(supernode, SCENARIOS)).toMatchFileSnapshot('mistakes.txt');
});
