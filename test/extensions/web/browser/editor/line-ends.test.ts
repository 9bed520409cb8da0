import { ChangeSet, Text } from '@codemirror/state';
import { expect, test } from 'vitest';
import { applyChanges, toPlainText } from '../../../../../extensions/web/browser/editor/line-ends.ts';

test.each([
  ['a\r\nb\r\n', [{ from: 1, insert: ' # c' }], 'a # c\r\nb\r\n'],
  ['\ufeffa\r\nb', [{ from: 3, insert: '\nc' }], '\ufeffa\r\nb\r\nc'],
  ['a\nb\r\nc\rd\n', [{ from: 0, to: 2 }], 'b\r\nc\rd\n'],
  ['a\nb\r\nc\n', [1, 3].map((from) => ({ from, insert: '\nx' })), 'a\nx\nb\r\nx\r\nc\n'],
])('an edit of %j leaves the other lines as they were', (written, changes, expected) => {
  const before = Text.of(toPlainText(written).split('\n'));
  expect(applyChanges(written, before, ChangeSet.of(changes, before.length))).toBe(expected);
});
