/** Chord's errors for bad settings, next to settings at the limit that it accepts. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';

const SCENARIOS = [
  'config: { successors: 2, replicas: 3 }',
  'config: { successors: 2, replicas: 4 }',
  'config: { successors: 1 }',
  'config: { idBits: 4 }',
  'config: { idBits: 4 }, nodes: 17',
  'variant: correct, config: { successors: 3 }, nodes: 4',
  'variant: correct, config: { successors: 3 }, nodes: 3',
  'config: { idBits: 4, ids: [1, 15] }',
  'config: { idBits: 4, ids: [1, 16] }',
  'config: { ids: [1, 2, 1] }',
  'config: { ids: [1, 2] }, nodes: 2',
  'config: { ids: [1, 2] }, nodes: 3',
  'config: { ids: [1] }, participants: { ana: {} }',
  'config: { stabilize: often }',
  'config: { reunite: 0s }',
  'config: { maintenance: sometimes }',
  'config: { idBits: 4 }, participants: { ana: { id: 15 } }',
  'config: { idBits: 4 }, participants: { ana: { id: 16 } }',
  'config: { virtualNodes: 2 }, participants: { ana: { id: 1 } }',
  'config: { virtualNodes: 2 }, participants: { ana: { successors: [ana] } }',
  'config: { successors: 1 }, participants: { ana: { successors: [ana] } }',
  'config: { successors: 1 }, participants: { ana: { successors: [ana, ana] } }',
  'participants: { ana: { successors: [ben] } }',
  'participants: { ana: { successors: [ana], predecessor: ben } }',
  'participants: { ana: { predecessor: ana } }',
  'participants: { ana: { via: ben }, ben: {} }',
  'participants: { ana: { id: 1 }, ben: { id: 1 } }',
  'participants: { ana: { address: here } }',
  'traits: { stabilises: true }',
  'config: { idBits: 5 }, script: [{ at: 1s, lookup: { node: n1, key: 31 } }]',
  'config: { idBits: 5 }, script: [{ at: 1s, lookup: { node: n1, key: 32 } }]',
  'config: { idBits: 5 }, script: [{ at: 1s, join: { id: 32 } }]',
  'script: [{ at: 1s, join: { via: nobody } }]',
  'script: [{ at: 1s, step: { node: n1, do: rectify, peer: n2 } }]',
  'script: [{ at: 1s, step: { node: n1, do: rectify, peer: nobody } }]',
];

test('the problems have not changed', async () => {
  await expect(problemsIn(chord, SCENARIOS)).toMatchFileSnapshot('mistakes.txt');
});
