import { expect, test } from 'vitest';
import { findInventedLine, parseDiff } from '../../../../sim/recording/lesson/code-diff.ts';

const DIFF = '  if (a) {\n-   return 1;\n…\n+   return 2;\n';

test('lines lose their signs and the indentation that they share', () => {
  expect(parseDiff(DIFF)).toEqual([
    { kind: 'context', text: 'if (a) {' },
    { kind: 'removed', text: '  return 1;' },
    { kind: 'gap', text: '…' },
    { kind: 'added', text: '  return 2;' },
  ]);
});

test.each([
  ['if (a) { return 1; } return 2;', -1],
  ['if (b) { return 1; } return 2;', 0],
  ['if (a) { return 2; }', 1],
  ['if (a) { return 1; }', 3],
])('with the source `%s`, the invented line is %i', (source, index) => {
  expect(findInventedLine(DIFF, source)).toBe(index);
});
