/** What superpeer says about settings that it cannot take, next to those that it just takes. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { superpeer } from '../../protocols/superpeer/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';

const SCENARIOS = [
  'config: { superpeers: 2 }, participants: { one: { role: superpeer } }',
  'config: { balancer: false }, participants: { one: { role: balancer }, two: { role: superpeer } }',
  'config: { superpeers: 4, redundancy: 2 }',
  'config: { superpeers: 3, redundancy: 2 }',
  'config: { numFiles: 3, catalogue: 3 }',
  'config: { numFiles: 4, catalogue: 3 }',
  'config: { pingTimeout: 1999ms, peerPingEvery: 2s }',
  'config: { pingTimeout: 2s, peerPingEvery: 2s, keepAliveEvery: 3s }',
  'config: { pingTimeout: 2s, peerPingEvery: 3s, keepAliveEvery: 2s }',
  'config: { superpeers: 1001 }',
  'config: { superpeers: 2, topology: [[1, 2]] }',
  'config: { superpeers: 2, topology: [[1, 3]] }',
  'config: { superpeers: 2, topology: [[2, 2]] }',
  'script: [{ at: 1s, addResource: { node: superpeer-1 } }]',
  'script: [{ at: 1s, scale: { peers: 2 } }]',
  'script: [{ at: 1s, scale: { users: 2 } }]',
];

test('the problems have not changed', async () => {
  await expect(problemsIn(superpeer, SCENARIOS)).toMatchFileSnapshot('mistakes.txt');
});
