import { describe, expect, test } from 'vitest';
import { columnOf, normalizeColumnName, parseNumber, parseNumberOrNull, parseTable } from '../../../sim/files/table.ts';

describe('the separator', () => {
  test.each([
    ['is in more than half of the lines', 'a;b\nc;d\ne', ';'],
    ['is not in only half of them', 'a;b\nc', ' '],
    ['does not count empty lines and comments', 'a;b\n\n\n# one\n% two\n// three', ';'],
    ['is a tab before all others', 'a\tb;c|d,e', '\t'],
    ['is a semicolon before a bar', 'a;b|c,d', ';'],
    ['is a bar before a comma', 'a|b,c', '|'],
    ['is not within quotes', '"a;b","c"', ','],
    ['is no decimal comma', '1,5 2,5', ' '],
    ['is found in the first 50 lines', `${'a\n'.repeat(24)}${'a;b\n'.repeat(26)}${'a\n'.repeat(60)}`, ';'],
  ])('%s', (_, text, separator) => {
    expect(parseTable('a', text).separator).toBe(separator);
  });
});

test.each([
  ['a  b\tc # d\ne f\ng h', ['a', 'b', 'c']],
  ['a , b ,, c', ['a', 'b', '', 'c']],
  ['"a b"  c "d#e" # f', ['a b', 'c', 'd#e']],
  ['"a ""b""" , c , "",d', ['a "b"', 'c', '', 'd']],
  ['"a|b"|c d', ['a|b', 'c d']],
  ['a "b', ['a', '"b']],
])('the cells of %j', (text, cells) => {
  expect(parseTable('a', text).rows[0].cells).toEqual(cells);
});

test('only the comments above the first row are kept, as words', () => {
  expect(parseTable('a', '# a b\n\n// c\n %% d,e\n1 2 # f\n# g')).toEqual({
    rows: [{ file: 'a', line: 5, text: '1 2 # f', cells: ['1', '2'] }],
    comments: [
      ['a', 'b'],
      ['d', 'e'],
    ],
    separator: ' ',
  });
  expect(parseTable('a', '# a\n# b\n').comments).toEqual([]);
});

test('a cell has its own column, also among equal ones; a missing one is at the end', () => {
  const [row] = parseTable('a', ' 11, 1,1').rows;
  expect([0, 1, 2, 3].map((cell) => columnOf(row, cell))).toEqual([2, 6, 8, 9]);
  expect(columnOf(parseTable('a', '"a ""b""",c').rows[0], 0)).toBe(1);
});

test('a cell without a number is null', () => {
  expect(['0', '-1,5', '1e3', '', 'NA', '1,2,3'].map(parseNumberOrNull)).toEqual([0, -1.5, 1000, null, null, null]);
});

describe('a table', () => {
  test.each([
    ['a\tb c', '\t', ['a', 'b c']],
    ['a;b,c', ';', ['a', 'b,c']],
    ['a|b', '|', ['a', 'b']],
    ['a, b c', ',', ['a', 'b c']],
    ['a  b', ' ', ['a', 'b']],
    ['1,5 2,5', ' ', ['1,5', '2,5']],
    ['"a,b",c', ',', ['a,b', 'c']],
    ['"say ""yes""" , c', ',', ['say "yes"', 'c']],
    ['"a b" c', ' ', ['a b', 'c']],
    ['a,"# no comment" # a comment', ',', ['a', '# no comment']],
  ])('%j has the separator %j', (text, separator, cells) => {
    const table = parseTable('t', text);
    expect([table.separator, table.rows[0].cells]).toEqual([separator, cells]);
  });

  test('has lines without comments, and the words of those above', () => {
    const { rows, comments } = parseTable('t', '# a, b\n% c d\n// e\n\n1,2\n,\n3,4 # five\n# six\n');
    expect(rows.map(({ line, text, cells }) => [line, text, cells.join('|')])).toEqual([
      [5, '1,2', '1|2'],
      [7, '3,4 # five', '3|4'],
    ]);
    expect(comments).toEqual([
      ['a', 'b'],
      ['c', 'd'],
    ]);
  });

  test('knows the column of a cell, the number in it, and names without units', () => {
    const [row] = parseTable('t', 'ab, b, b, 7').rows;
    expect([0, 1, 2, 3, 4].map((cell) => columnOf(row, cell))).toEqual([1, 5, 8, 11, 12]);
    expect(['1.5', '1,5', '-1,5', '', 'x', '1,5,2', '1e3'].map(parseNumber)).toEqual([
      1.5,
      1.5,
      -1.5,
      Number.NaN,
      Number.NaN,
      Number.NaN,
      1_000,
    ]);
    expect(['Start Time (s)', 'node_name', 'Delay [ms]'].map(normalizeColumnName)).toEqual([
      'starttime',
      'nodename',
      'delay',
    ]);
  });
});
