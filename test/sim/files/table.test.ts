import { expect, test } from 'vitest';
import { Notes } from '../../../sim/files/reading.ts';
import { columnOf, parseTable } from '../../../sim/files/table.ts';

const rowsOf = (text: string, options = {}) => parseTable(text, options, new Notes()).rows;

test.each([
  ['a\tb;c|d,e', ['a', 'b;c|d,e']],
  ['a;b,c', ['a', 'b,c']],
  ['a , b ,, c', ['a', 'b', '', 'c']],
  ['a,\tb', ['a', 'b']],
  ['1,5 2,5', ['1,5', '2,5']],
  ['"a;b","c"', ['a;b', 'c']],
  ['"a ""b""" , c , "",d', ['a "b"', 'c', '', 'd']],
  ['"a b"  c "d # e" # f', ['a b', 'c', 'd # e']],
  ['Server #1,#ff0000,#N/A', ['Server #1', '#ff0000', '#N/A']],
  ['5" disk,b', ['5" disk', 'b']],
  ['\ufeffa\u200b,\u00a0b', ['a', 'b']],
  ['peer,addresses\na,x;y\nb,x;z', ['b', 'x;z']],
  ['Lima, Peru\n0;1,5\n1,5;0', ['1,5', '0']],
  ['sep=;\na,b', ['a,b']],
])('the last row of %j has the cells %j', (text, cells) => {
  expect(rowsOf(text).at(-1)?.cells).toEqual(cells);
});

test('the scenario can choose the separator', () => {
  expect(rowsOf('a b\tc', { separator: 'space' })[0].cells).toEqual(['a', 'b', 'c']);
});

test('rows keep their line numbers, past comments, empty rows and line breaks in cells', () => {
  expect(rowsOf('# a\n% b\n// c\n\n1,"x\ny"\n,\n3,4').map(({ line }) => line)).toEqual([5, 8]);
});

test('a cell has its own column, also among equal ones; a missing one is at the end', () => {
  const [row] = rowsOf(' 11, 1,1');
  expect([0, 1, 2, 3].map((cell) => columnOf(row, cell))).toEqual([2, 6, 8, 9]);
});

// A pattern that takes square time would need hours for these, and so end at the time limit of the test.
test.each([' ', '{', '[', '(', '1'])('a cell with millions of %j is read', (character) => {
  const cell = `a${character.repeat(3_000_000)}x`;
  for (const text of [`name,${cell}\nn0,${cell}`, `| name | b |\n| --- | --- |\n| n0 | ${cell} |`])
    expect(rowsOf(text).at(-1)?.cells[1].length).toBe(cell.length);
});
