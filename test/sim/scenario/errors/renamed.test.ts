/** Keys of earlier versions, and what the error for them tells people to write. */
import { expect, test } from 'vitest';
import { replacementHint } from '../../../../sim/scenario/errors/renamed.ts';
import { treeFromRaw } from '../../../../sim/scenario/syntax/tree.ts';

test.each([
  [
    'supernode',
    ['config', 'files'],
    'instead of this and `nodes`, write participants: { node-1: { files: [a.txt] }, node-2: {} }',
  ],
  ['supernode', ['config', 'topology'], 'leave it out: `participants` or `nodes` says who takes part'],
  [
    'superpeer',
    ['config', 'files'],
    'instead of this and `nodes`, write participants: { peer-1: { files: [a.txt] }, peer-2: {} }',
  ],
  [
    'superpeer',
    ['config', 'files', 0],
    'instead of this and `nodes`, write participants: { peer-1: { files: [a.txt] }, peer-2: {} }',
  ],
  ['superpeer', ['config', 'topology'], null],
  ['chord', ['config', 'files'], null],
])('%s: %j', (system, path, successor) => {
  expect(replacementHint(path, treeFromRaw({ system }))).toBe(successor);
});

test('a scenario without a system has no such keys', () => {
  expect(replacementHint(['config', 'files'], treeFromRaw({}))).toBeNull();
});
