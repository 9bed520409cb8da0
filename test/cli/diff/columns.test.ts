import { expect, test } from 'vitest';
import { columnLayout, leafLines, sideBySide } from '../../../cli/diff/columns.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { fc, test as property } from '../../support/property.ts';

const terminal = { write: () => {}, isTerminal: true, columns: 80 };

test('two runs have the width of the terminal, but at least 60 columns', () => {
  const widthIn = (columns: number) =>
    columnLayout({ out: { ...terminal, columns }, env: {} } as unknown as Shell, false).width;
  expect([40, 200].map(widthIn)).toEqual([60, 200]);
  const many = Array.from({ length: 13 }, () => ({ path: '', left: 1, right: 2 }));
  expect(leafLines(many, 60).at(-1)).toBe('  and 1 other difference');
});

test('two texts stand side by side, with a mark where they differ', () => {
  expect(sideBySide('the same', 'the same', 41)).toEqual(['  the same             the same']);
  expect(sideBySide('one two three four five', 'a', 41)).toEqual([
    '  one two three four | a',
    '  five               |',
  ]);
  expect(sideBySide('', 'x'.repeat(20), 41)).toEqual([`${' '.repeat(21)}| ${'x'.repeat(18)}`, `${' '.repeat(21)}| xx`]);
});

test('twelve differences are shown, each with 200 characters', () => {
  const many = Array.from({ length: 14 }, (_, index) => ({ path: `p${index}`, left: index, right: undefined }));
  const lines = leafLines(many, 41);
  expect(lines.length).toBe(13);
  expect(lines[0]).toBe('  p0: 0              | p0: (nothing)');
  expect(lines.at(-1)).toBe('  and 2 other differences');
  expect(leafLines(many.slice(0, 12), 41)).toHaveLength(12);
  const [long] = leafLines([{ path: '', left: 'x'.repeat(200), right: 'y'.repeat(199) }], 1000);
  expect(long.trim()).toBe(`${'x'.repeat(200)}${' '.repeat(297)} | ${'y'.repeat(199)}`);
  expect(leafLines([{ path: '', left: 'x'.repeat(201), right: 1 }], 1000)[0]).toContain(`${'x'.repeat(200)}…`);
});

property.prop({ left: fc.string(), right: fc.string(), width: fc.integer({ min: 20, max: 120 }) })(
  'columns stay within their width',
  ({ left, right, width }) => {
    for (const line of sideBySide(left, right, width)) expect(line.length).toBeLessThanOrEqual(width);
  },
);

test('wide letters wrap within their column', () => {
  expect(sideBySide('讲义第一周', 'notes', 17)).toEqual(['  讲义第 | notes', '  一周   |']);
});
