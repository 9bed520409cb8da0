/** Dates in tables, and what is told of files that have something else than they should. */
import { describe, expect, test } from 'vitest';
import { dateText, parseDate, parseUnixTime } from '../../sim/files/dates.ts';
import { parseDelays } from '../../sim/files/delays.ts';
import { parseGraph } from '../../sim/files/graph.ts';
import { parseSessions } from '../../sim/files/sessions.ts';
import { columnOf, normalizeColumnName, parseNumber, parseTable } from '../../sim/files/table.ts';
import { decodeText, decodeTextLossy, NotTextError } from '../../sim/files/text.ts';

describe('a date', () => {
  const seconds = (text: string) => {
    const us = parseDate(text);
    return us === null ? null : us / 1e6;
  };

  test.each([
    ['1970-01-01', 0],
    ['1970-01-02 00:00:01', 86_401],
    ['2000-02-29', 951_782_400],
    ['2000-03-01', 951_868_800],
    ['2100-03-01', 4_107_542_400],
    ['1999-12-31T23:59:59Z', 946_684_799],
    ['2026/1/2 3:04', 1_767_323_040],
    ['24.12.2026 10:00:00,5', 1_798_106_400.5],
    ['2026-12-24 10:00:00.25 UTC', 1_798_106_400.25],
    ['2026-12-24T10:00+01:30', 1_798_101_000],
    ['2026-12-24T10:00-0130', 1_798_111_800],
    ['2026-12-24 noon', null],
    ['2026-24-12', null],
    ['2026-13-01', null],
    ['2026-00-01', null],
    ['2026-01-00', null],
    ['29.2.2026', null],
    ['2026-12-32', null],
    ['soon', null],
    ['12', null],
  ])('%s', (text, expected) => {
    expect(seconds(text)).toBe(expected);
  });

  test('agrees with the calendar of JavaScript, also as text', () => {
    for (let day = -400; day < 60_000; day += 37) {
      const us = day * 86_400_000_000 + 12_345 * 1_000_000;
      const iso = new Date(us / 1_000).toISOString();
      expect(parseDate(iso.slice(0, 19))).toBe(us);
      if (day >= 0) expect(dateText(us)).toBe(iso.slice(0, 16).replace('T', ' '));
    }
  });

  test('can be a number of seconds or milliseconds', () => {
    expect([99_999_999, 100_000_000, 99_999_999_999, 100_000_000_000, Number.NaN].map(parseUnixTime)).toEqual([
      null,
      100_000_000_000_000,
      99_999_999_999_000_000,
      100_000_000_000_000,
      null,
    ]);
  });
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

test.each([
  ['a,1,0', 1, '1:2: a time after the start of the session'],
  ['a,1,2\na,1.5,3', 1, '2:1: a time after the last session of a'],
  ['a,x,2', 1, '1:1: a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00'],
  ['a,1,x', 1, '1:2: a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00'],
  ['a,1', 1, '1:1: three columns: participant, up and down; or a first line that names them'],
  ['a,1,2,3,4', 1, '1:3: three columns: participant, up and down; or a first line that names them'],
])('sessions as %j', (text, count, expected) => {
  const wrong: string[] = [];
  parseSessions(parseTable('t', text), 1e9, ({ line }, cell, what) => wrong.push(`${line}:${cell}: ${what}`));
  expect(wrong).toEqual([expected]);
  expect(wrong).toHaveLength(count);
});

test.each([
  ['a b x\nc d y', 'no delays', 'a square of numbers, or a pair of hosts in each line'],
  ['a b\nb c', 'no delay for any link', 'a number for each link; without them it can be a `topology`'],
  ['a b 1\nb c 4000', 'a delay of 4000', 'a delay from 0 to an hour'],
  ['a b 1\nc d 1', 'no path from a to c', 'a connected graph'],
  ['# none', 'no numbers', 'a row for each host'],
  ['0 1 2 3\n1 0 2\n1 1 0 3\n1 1 1 0', '3 values in line 2', '4, because the file has 4 rows'],
  ['0 1 2 3\n1\n1 1 0 3\n1 1 1 0', '1 value in line 2', '4, because the file has 4 rows'],
  ['0 1 2 3\n1 0 2 x\n1 1 0 3\n1 1 1 0', '"x" as value 4 in line 2', 'a delay from 0 to an hour'],
  ['0 4000 2 3\n1 0 2 3\n1 1 0 3\n1 1 1 0', '"4000" as value 2 in line 1', 'a delay from 0 to an hour'],
  ['0 -1 1 1\n-1 0 -1 -1\n1 -1 0 1\n1 -1 1 0', 'no delay for host 2', 'at least one'],
])('delays as %j', (text, found, expected) => {
  expect(parseDelays('t', text, 3_600)).toEqual({ found, expected });
});

test('delays without data are those of the other direction, or the median of the row', () => {
  const delays = parseDelays('t', '0 1 2 3\n9 0 ? 5\n2 ? 0 6\n? 5 6 0');
  expect(delays).toMatchObject({ size: 4, form: '4 hosts; 1 pair without data: the median of the row' });
  expect([...(delays as { values: Float64Array }).values]).toEqual([0, 1, 2, 3, 9, 0, 9, 5, 2, 6, 0, 6, 3, 5, 6, 0]);
});

test.each([
  ['no graph at all', null],
  ['a b\nb a\na a\nb c', '3 nodes with 2 links'],
  ['FromNodeId ToNodeId\n1 2', '2 nodes with 1 link'],
  ['source,target,delay\n1,2,5\n2,3,', '3 nodes with 2 links'],
  ['a b x', null],
  ['a b c d', null],
])('a graph as %j', (text, form) => {
  expect(parseGraph('t', text)?.form ?? null).toBe(form);
});

test.each([
  [[0xff, 0xfe, 0, 0], 'it is UTF-32: save it as UTF-8'],
  [[0x1f, 0x8b], 'it is compressed (gzip): unpack it first'],
  [[0x50, 0x4b, 3, 4], 'it is a ZIP archive or a spreadsheet: unpack it, or save the table as CSV'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'it is an old Office file: save the table as CSV'],
  [[0xfe, 0xff, 0xd8], 'it begins as UTF-16BE, but is damaged'],
  [[65, 0, 66], 'it is a binary file, not a text'],
  [[10, 65, 10, 0xe1], 'it is not UTF-8: line 3 has a "á" as Windows-1252 (ANSI) writes it. Save the file as UTF-8'],
])('a file that begins with %j', (bytes, why) => {
  expect(() => decodeText(Uint8Array.from(bytes))).toThrow(new NotTextError(why));
  expect(typeof decodeTextLossy(Uint8Array.from(bytes))).toBe('string');
});

test('a rough text has a sign in place of what cannot be read', () => {
  expect(decodeTextLossy(Uint8Array.from([65, 0xe1, 13, 10, 66]))).toBe('A\ufffd\nB');
});

test('a byte order mark tells UTF-16, also of letters that have no zeros', () => {
  const text = '\ufeff\u5c0f\u660e\n';
  const [little, big] = [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()];
  expect([decodeText(little), decodeText(big)]).toEqual(['\u5c0f\u660e\n', '\u5c0f\u660e\n']);
});
