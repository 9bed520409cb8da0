/** What gossip says about settings that it cannot take, next to those that it just takes. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { gossip } from '../../protocols/gossip/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';

const SCENARIOS = [
  'nodes: 2',
  'nodes: 1',
  'participants: { ana: {} }',
  'nodes: 4, config: { listed: 4 }',
  'nodes: 5, config: { listed: 4 }',
  'participants: { peer: { count: 3 } }, config: { listed: 2 }',
  'config: { files: 4, catalogue: 4 }',
  'config: { files: 5, catalogue: 4 }',
  'config: { publishers: 1 }, participants: { ana: { files: 1 }, ben: {} }',
  'config: { publishers: 1 }, participants: { ana: {}, ben: { files: 1 } }',
  'config: { files: 1, catalogue: 2 }, participants: { ana: { files: 2 }, ben: {} }',
  'config: { files: 1, catalogue: 2 }, participants: { ana: { files: 3 }, ben: {} }',
  'config: { expiry: 0s }',
  'config: { allowedLoss: 99% }',
  'config: { allowedLoss: 100% }',
  'nodes: 3, config: { topology: [[1, 2], [2, 3]] }',
  'nodes: 3, config: { topology: [[1, 2], [2, 4]] }',
  'nodes: 3, script: [{ at: 1s, publish: { node: n1, quorum: 3 } }]',
  'nodes: 3, script: [{ at: 1s, publish: { node: n1, quorum: 4 } }]',
  'nodes: 3, script: [{ at: 1s, filesOf: { node: n1, peer: n7 } }]',
  'nodes: 3, script: [{ at: 1s, step: { node: n1, do: share } }]',
  'nodes: 3, script: [{ at: 1s, scale: { peers: 2 } }]',
  'nodes: 3, script: [{ at: 1s, scale: { users: 2 } }]',
];

test('the problems have not changed', async () => {
  await expect(problemsIn(gossip, SCENARIOS)).toMatchFileSnapshot('mistakes.txt');
});
