/** How a text is found in bytes, and cells in a text. */
import { describe, expect, test } from 'vitest';
import { columnOf, parseNumberOrNull, parseTable } from '../../sim/files/table.ts';
import { decodeText, decodeTextLossy } from '../../sim/files/text.ts';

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

describe('bytes', () => {
  const bytes = (...numbers: readonly number[]) => Uint8Array.from(numbers);
  const little = (text: string) => Buffer.from(text, 'utf16le');
  const big = (text: string) => little(text).swap16();

  test.each([
    [bytes(0xff, 0xfe, 0, 0), 'it is UTF-32: save it as UTF-8'],
    [bytes(0x1f, 0x8b), 'it is compressed (gzip): unpack it first'],
    [bytes(0x50, 0x4b, 3, 4), 'it is a ZIP archive or a spreadsheet: unpack it, or save the table as CSV'],
    [bytes(0xd0, 0xcf, 0x11, 0xe0), 'it is an old Office file: save the table as CSV'],
    [bytes(0xfe, 0xff, 0), 'it begins as UTF-16BE, but is damaged'],
    [bytes(0xff, 65), 'it is not UTF-8: line 1 has a "ÿ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [bytes(65, 0xfe), 'it is not UTF-8: line 1 has a "þ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [bytes(0xfe, 65), 'it is not UTF-8: line 1 has a "þ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [bytes(65, 0xff), 'it is not UTF-8: line 1 has a "ÿ" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
    [
      Buffer.concat([Buffer.from('ää\nää\n'), bytes(0xe9, 10, 10, 0xfc)]),
      'it is not UTF-8: line 3 has a "é" as Windows-1252 (ANSI) writes it. Save the file as UTF-8',
    ],
  ])('that are no text: %#', (given, message) => {
    expect(() => decodeText(given)).toThrow(expect.objectContaining({ name: 'NotText', message }));
  });

  describe.each([little, big])('are UTF-16 without a mark, %#', (save) => {
    const isRead = (text: string) => decodeTextLossy(save(text)) === text;

    test('if more than two of three letters are Latin', () => {
      expect(['a', 'abcЖ', 'abЖ'].map(isRead)).toEqual([true, true, false]);
    });

    test('by their first 32 letters', () => {
      expect(isRead(`${'a'.repeat(32)}${'Ж'.repeat(32)}`)).toBe(true);
      expect(isRead(`${'Ж'.repeat(8)}${'a'.repeat(24)}`)).toBe(true);
    });

    test('unless the other bytes have zeros too', () => {
      expect(() => decodeText(save('abcdefg\u4100'))).toThrow('it is a binary file, not a text');
    });
  });

  test('keep a single carriage return if the lines end with line feeds', () => {
    expect(decodeText(Buffer.from('a\rb\r\nc\n'))).toBe('a\rb\nc\n');
  });
});
