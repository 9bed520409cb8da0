import { expect, test } from 'vitest';
import { LastEdit } from '../../../../../extensions/web/browser/editor/last-edit.ts';

const EDITS = { seed: '7', overrides: ['config.idBits=6'] };

test.each([
  [['nodes: 3', 'nodes: 3\nseed: 42'], { ...EDITS, seed: null }],
  [['{ "seed": 1 }', '{ "seed": 2 }'], { ...EDITS, seed: null }],
  [['seed: 1\nnodes: [', 'seed: 2\nnodes: ['], { ...EDITS, seed: null }],
  [['config: { idBits: 8 }', 'config: { idBits: 9 }'], { ...EDITS, overrides: [] }],
  [['seed: 1', 'seed: 1 # first', 'nodes: 3\nseed: 1', 'nodes: 3'], EDITS],
  [['nodes: 3', 'nodes: 3 # seed: 42', 'config: { seed: 42 }'], EDITS],
  [['title: a\nseed: 1', 'title: "a\nseed: 1', 'title: "a"\nseed: 1'], EDITS],
])('after the texts %j, the fields hold %j', ([first, ...later], expected) => {
  const lastEdit = new LastEdit(first);
  expect(later.reduce((edits, text) => lastEdit.follow(text)(edits), EDITS)).toEqual(expected);
});
