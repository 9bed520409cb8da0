import stringWidth from 'string-width';
import { describe, expect } from 'vitest';
import {
  definitionLines,
  hangingIndent,
  paragraph,
  table,
  widthFor,
  widthOf,
  wrapText,
} from '../../../cli/text/layout.ts';
import { formatFlowWithin } from '../../../sim/base/flow-style.ts';
import { fc, test } from '../../support/property.ts';
import { PAGE } from './sections.ts';

describe('text in columns', () => {
  test.each([
    ['讲义.pdf', 8],
    ['\u001b[1m讲义\u001b[22m', 4],
    ['e\u0301', 1],
    ['👩‍🔬', 2],
    ['\u001b[2m3 µs → ✓\u001b[22m', 8],
  ])('%j takes %i cells', (text, cells) => {
    expect(widthOf(text)).toBe(cells);
  });

  test('measures each letter and symbol as the dashboard does', () => {
    const characters = Array.from({ length: 0x2800 }, (_, code) => String.fromCharCode(code));
    expect(characters.filter((each) => widthOf(each) !== stringWidth(each))).toEqual([]);
  });

  test('breaks lines at spaces', () => {
    expect(wrapText('a ring that is cut stays cut', 10)).toEqual(['a ring', 'that is', 'cut stays', 'cut']);
    expect(wrapText('', 10)).toEqual([]);
  });

  test('puts a word that is too long on its own line', () => {
    expect(wrapText('see scenarios/chord-churn.yaml now', 10)).toEqual(['see', 'scenarios/chord-churn.yaml', 'now']);
  });

  test('indents paragraphs, and aligns text after a mark', () => {
    expect(paragraph('a ring that is cut stays cut for ever', 2, 22)).toEqual([
      '  a ring that is cut',
      '  stays cut for ever',
    ]);
    expect(hangingIndent('FAILED  ', 'a ring that is cut stays cut', 2, 32)).toEqual([
      '  FAILED  a ring that is cut',
      '          stays cut',
    ]);
  });

  test('aligns columns by their widest cell', () => {
    const rows = [
      ['', 'begun', 'completed'],
      ['lookups', '1,200', '7'],
      ['uploads', '3', '12'],
    ];
    expect(table(rows, ['left', 'right', 'right'], 2, 80)).toEqual([
      '           begun  completed',
      '  lookups  1,200          7',
      '  uploads      3         12',
    ]);
  });

  test('puts a name that is too long on its own line', () => {
    const rows = [
      ['x', '1'],
      ['a name that is rather long', '22'],
    ];
    expect(table(rows, ['left', 'right'], 0, 16)).toEqual([
      'x              1',
      'a name that is rather long',
      '              22',
    ]);
  });

  test('does not count colour codes as width', () => {
    expect(widthOf('\u001b[31mred\u001b[39m')).toBe(3);
    expect(
      table(
        [
          ['\u001b[31mred\u001b[39m', '1'],
          ['blue', '2'],
        ],
        ['left', 'right'],
        0,
        80,
      ),
    ).toEqual(['\u001b[31mred\u001b[39m   1', 'blue  2']);
  });

  const word = fc.stringMatching(/^[a-z]{1,9}$/);
  test.prop([fc.array(word), fc.integer({ min: 12, max: 60 })])(
    'wrapping keeps every word, and the width',
    (words, width) => {
      const lines = wrapText(words.join(' '), width);
      expect(lines.join(' ').split(' ').filter(Boolean)).toEqual(words);
      for (const line of lines) expect(line.length).toBeLessThanOrEqual(width);
      // Nothing would have fitted into the line before.
      lines.slice(1).forEach((line, index) => {
        expect(lines[index].length + 1 + line.split(' ')[0].length).toBeGreaterThan(width);
      });
    },
  );

  const rows = fc.array(
    fc.tuple(fc.stringMatching(/^[a-z ]{0,20}[a-z]$/), fc.stringMatching(/^\d{1,6}$/), fc.stringMatching(/^\d{1,6}$/)),
    {
      minLength: 1,
      maxLength: 6,
    },
  );
  test.prop([rows, fc.integer({ min: 30, max: 60 })])(
    'a table keeps the width, and its columns end where they end',
    (cells, width) => {
      const lines = table(cells, ['left', 'right', 'right'], 2, width);
      const numbers = lines.filter((line) => /\d$/.test(line));
      expect(numbers).toHaveLength(cells.length);
      expect(new Set(numbers.map((line) => line.length)).size).toBe(1);
      for (const line of lines) expect(line.length).toBeLessThanOrEqual(width);
    },
  );
});

test('text fills its width to the last column', () => {
  const text = `${'x'.repeat(20)} y`;
  expect([24, 23].map((width) => paragraph(text, 2, width).length)).toEqual([1, 2]);
  expect([26, 25].map((width) => hangingIndent('- ', text, 2, width).length)).toEqual([1, 2]);
  const rows = [['name', '1', '22']];
  expect([12, 11].map((width) => table(rows, ['right', 'right', 'right'], 1, width))).toEqual([
    [' name  1  22'],
    [' name', '      1  22'],
  ]);
  expect([2, 3].map((most) => formatFlowWithin([1, 2, 3], most))).toEqual(['[1, …', '[1, …']);
});

test('a name without a meaning has no definition, and a table without room has no first column', () => {
  expect(definitionLines('name', '', { ...PAGE, definitions: true })).toEqual([]);
  expect(table([['name', 'value']], ['left', 'left'], 0, 3)).toEqual(['name', '  value']);
  expect(table([['', 'value']], ['left', 'left'], 0, 80)).toEqual(['  value']);
});

const sink = (isTerminal: boolean, columns = 80) => ({ write: () => {}, isTerminal, columns });

test.each([
  [sink(false, 200), 80],
  [sink(true, 40), 60],
  [sink(true, 100), 100],
  [sink(true, 200), 120],
])('a report in %o has %i columns', (out, width) => {
  expect(widthFor(out)).toBe(width);
});

test('text has at least 20 columns, however far it is indented', () => {
  const text = 'one two three four five six';
  expect(paragraph(text, 10, 12)).toEqual(['          one two three four', '          five six']);
  expect(hangingIndent('mark: ', text, 8, 12)).toEqual(['        mark: one two three four', '              five six']);
  expect(hangingIndent('mark: ', '', 0, 80)).toEqual(['mark: ']);
});

test('rows may be shorter than others', () => {
  expect(table([['a'], ['b', '1']], ['left', 'right'], 1, 80)).toEqual([' a', ' b  1']);
  expect(table([['a long name']], ['left'], 0, 4)).toEqual(['a long name']);
});
