import { expect, test } from 'vitest';
import { columnLayout, leafLines } from '../../../cli/diff/columns.ts';
import type { Shell } from '../../../cli/shell/shell.ts';

const terminal = { write: () => {}, isTerminal: true, columns: 80 };

test('two runs have the width of the terminal, but at least 60 columns', () => {
  const widthIn = (columns: number) =>
    columnLayout({ out: { ...terminal, columns }, env: {} } as unknown as Shell, false).width;
  expect([40, 200].map(widthIn)).toEqual([60, 200]);
  const many = Array.from({ length: 13 }, () => ({ path: '', left: 1, right: 2 }));
  expect(leafLines(many, 60).at(-1)).toBe('  and 1 other difference');
});
