/** The small parts of the terminal at their limits: keys, values in a line, cells and frames. */
import { PassThrough } from 'node:stream';
import type { Key } from 'ink';
import { describe, expect, it } from 'vitest';
import { changesBetween, summarize, treeLines } from '../../tui/components/tree.ts';
import { BINDINGS, LESSON_BINDINGS } from '../../tui/keys/bindings.ts';
import { keyNames } from '../../tui/keys/names.ts';
import { parseScript } from '../../tui/keys/script.ts';
import { Canvas } from '../../tui/screen/canvas.ts';
import { FrameTerminal } from '../../tui/screen/changed-rows.ts';
import { ACCENT, BAD, bold, inverted, PLAIN, style, TONES } from '../../tui/screen/style.ts';
import { Surface } from '../../tui/screen/surface.ts';
import { getTheme } from '../../tui/screen/theme.ts';
import { clip, clipStart, pad, wrap } from '../../tui/screen/width.ts';

describe('a key', () => {
  it.each<[string, Partial<Key>, string]>([
    ['\r', { return: true }, 'enter'],
    ['', { escape: true, meta: true }, 'escape'],
    ['', { tab: true }, 'tab'],
    ['', { tab: true, shift: true }, 'shift+tab'],
    ['', { upArrow: true }, 'up'],
    ['', { downArrow: true }, 'down'],
    ['', { leftArrow: true }, 'left'],
    ['', { rightArrow: true }, 'right'],
    ['', { pageUp: true }, 'pageup'],
    ['', { pageDown: true }, 'pagedown'],
    ['', { home: true }, 'home'],
    ['', { end: true }, 'end'],
    ['', { backspace: true }, 'backspace'],
    ['', { delete: true }, 'delete'],
    ['c', { ctrl: true }, 'ctrl+c'],
    ['', { ctrl: true }, ''],
    ['q', { meta: true }, 'escape q'],
    ['q', { eventType: 'release' }, ''],
    ['a b\t\r\n', {}, 'a space b tab enter enter'],
  ])('%j with %j is %j', (input, key, names) => {
    expect(keyNames(input, key as Key).join(' ')).toBe(names);
  });

  it('has a word for the footer', async () => {
    const rows = [...BINDINGS, LESSON_BINDINGS].flatMap(({ title, bindings }) => [
      title,
      ...bindings.map(({ keys, short }) => `  ${keys.join(' ')}: ${short}`),
    ]);
    await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot('support/frames/panels/keys.txt');
  });

  it.each([
    ['type', 'k:1: there is no key "type", did you mean "type …"?'],
    ['wait500ms', 'k:1: there is no key "wait500ms", did you mean "wait 500ms"?'],
    ['at10s', 'k:1: there is no key "at10s", did you mean "at 10s"?'],
    ['\nqqqqqqqqqq', 'k:2: there is no key "qqqqqqqqqq"'],
  ])('%j is no line of a script', (text, problem) => {
    expect(parseScript(text, 'k')).toEqual({ ok: false, problems: [problem] });
  });
});

describe('a value', () => {
  const numbers = (length: number) => Array.from({ length }, (_, index) => index);
  const map = (length: number) => Object.fromEntries(numbers(length).map((n) => [`k${n}`, n]));
  const lines = (value: unknown, before?: unknown, toggled: string[] = []) => treeLines(value, { toggled, before });

  it.each([
    [undefined, '–'],
    [null, 'null'],
    [[[], {}], '[[] {}]'],
    [[[[[1, 2], { a: 1 }]]], '[[[[2] {…}]]]'],
    [{ a: { b: { c: { d: 1 } } } }, '{a {b {c {…}}}}'],
    [map(25), '{25 entries}'],
    ['x'.repeat(160), 'x'.repeat(160)],
    ['x'.repeat(161), `${'x'.repeat(160)}…`],
  ])('%j in a line', (value, text) => expect(summarize(value)).toBe(text));

  it('names up to 24 entries, and cuts a list', () => {
    expect(summarize(map(24), 999)).toMatch(/^\{k0 0, k1 1, .*k23 23\}$/);
    expect(summarize(numbers(50), 6)).toBe('[0 1 2…');
  });

  it('shows 200 parts, and counts the rest', () => {
    expect(lines(numbers(200))).toHaveLength(200);
    expect(lines({ a: numbers(203) }, undefined, ['a']).slice(-2)).toEqual([
      { depth: 1, path: 'a.199', name: '199', value: '199', branch: null, changed: false },
      { depth: 1, path: 'a.…', name: '…', value: '3 more', branch: null, changed: false },
    ]);
  });

  it.each([
    [1, 1, false],
    [1, 2, true],
    [1, undefined, false],
    [Number.NaN, Number.NaN, false],
    [Number.NaN, 1, true],
    [{ a: [] }, { a: {} }, true],
    [{ a: [1] }, { a: [1, 2] }, true],
    [{ a: [1] }, { a: [1] }, false],
    [{ a: 1 }, null, true],
  ])('%j after %j has changed: %s', (value, before, changed) => {
    expect(lines(value, before).map((line) => line.changed)).toEqual([changed]);
  });

  it('that is a large map has its numbers in the order of numbers, and its names in that of letters', () => {
    const names = (...keys: (string | number)[]) =>
      lines({ hash: 1, entries: keys.map((key) => [key, 0]) }).map(({ name }) => name);
    expect(names(10, 9, 100)).toEqual(['9', '10', '100']);
    expect(names('b', 'c', 'a')).toEqual(['a', 'b', 'c']);
  });

  it.each([
    [{ children: [null] }],
    [{ children: 'x'.repeat(16) }],
    [{ hash: 1, entries: 2 }],
    [{ hash: 1, entries: [], more: 1 }],
    [{ a: 1, entries: [] }],
  ])('%j only looks like a large map', (value) =>
    expect(lines(value).map(({ name }) => name)).toEqual(Object.keys(value)),
  );

  it('has at most 12 changes, and a list that became a map is one', () => {
    expect(changesBetween(numbers(20), numbers(20).fill(-1))).toHaveLength(12);
    expect(changesBetween({ a: [1] }, { a: { 0: 1 } })).toEqual([{ path: 'a', before: '[1]', after: '{0 1}' }]);
    expect(changesBetween({ a: 1 }, { a: 1, b: 2 })).toEqual([{ path: 'b', before: '–', after: '2' }]);
  });
});

describe('a text', () => {
  it('is cut at either end', () => {
    expect([0, 1, 3, 4].map((columns) => clip('abcd', columns))).toEqual(['', '…', 'ab…', 'abcd']);
    expect([1, 3, 4].map((columns) => clipStart('abcd', columns))).toEqual(['…', '…cd', 'abcd']);
    expect([pad('ab', 3), pad('ab', 3, 'right'), pad('abcd', 3)]).toEqual(['ab ', ' ab', 'ab…']);
  });

  it('is broken inside a long word', () => {
    expect([0, 1, 2].map((columns) => wrap('abc', columns))).toEqual([[], ['a', 'b', 'c'], ['ab', 'c']]);
  });
});

describe('a surface', () => {
  const surface = () => new Surface({ columns: 4, rows: 2 });

  it('has nothing outside', () => {
    const cells = surface();
    for (const y of [0, 1]) cells.text(0, y, 'abcd', BAD);
    const outside = [
      [-1, 1],
      [4, 0],
      [0, -1],
      [0, 2],
    ];
    expect(outside.map(([x, y]) => [cells.at(x, y), cells.styleAt(x, y)])).toEqual(Array(4).fill(['', PLAIN]));
    expect([cells.at(0, 0), cells.at(3, 1), cells.styleAt(0, 0), cells.styleAt(3, 1)]).toEqual(['a', 'd', BAD, BAD]);
  });

  it('says where a text ends or begins', () => {
    const cells = surface();
    expect([cells.text(1, 0, 'ab'), cells.textEndingAt(4, 1, 'xy'), cells.spans(0, 1, [['q', BAD]])]).toEqual([
      3, 2, 1,
    ]);
    expect(cells.plain()).toBe(' ab\nq xy');
  });

  it('shows that more would follow, but not for an empty piece', () => {
    const cells = surface();
    cells.spans(1, 0, [
      ['abc', BAD],
      ['d', ACCENT],
    ]);
    cells.spans(1, 1, [
      ['abc', BAD],
      ['', ACCENT],
    ]);
    expect([cells.plain(), cells.styleAt(3, 0)]).toEqual([' ab…\n abc', BAD]);
  });

  it('leaves no half of a wide character', () => {
    const [cells, other] = [surface(), surface()];
    cells.text(0, 0, '世界', BAD);
    cells.put(1, 0, '文', ACCENT);
    cells.text(0, 1, 'abcd');
    cells.put(3, 1, '世');
    other.blit(cells, 0, 0);
    other.put(1, 0, 'x');
    expect([cells.plain(), cells.styleAt(2, 0), other.plainRow(0)]).toEqual([' 文\nabc', ACCENT, ' x  ']);
  });

  it('gives a mark without a width no cell', () => {
    const cells = surface();
    cells.text(0, 0, 'ab');
    cells.text(0, 0, '\u0301');
    expect(cells.plainRow(0)).toBe('ab  ');
  });

  it('keeps blanks at the end of a row only where they are seen', () => {
    const cells = surface();
    cells.text(0, 0, 'a ', inverted(PLAIN));
    expect(cells.styledRows(getTheme('none'))).toEqual(['\u001b[7ma \u001b[27m', '']);
  });

  it('takes the later of two dots with the same rank, and none beyond the edge', () => {
    const [canvas, cells] = [new Canvas(2, 2), surface()];
    canvas.dot(0, 0, BAD);
    canvas.dot(1, 3, ACCENT);
    canvas.dot(4, 0, BAD);
    canvas.line(2, 4, 2, 4, BAD);
    canvas.drawOn(cells);
    expect([cells.plain(), cells.styleAt(0, 0)]).toEqual(['⢁\n ⠁', ACCENT]);
  });
});

describe('a theme', () => {
  it('ends styles in the order opposite to their start', () => {
    expect(
      getTheme('16').paint([
        ['a', inverted(bold(BAD))],
        ['', ACCENT],
      ]),
    ).toBe('\u001b[1m\u001b[7m\u001b[91ma\u001b[39m\u001b[27m\u001b[22m');
  });

  it('in large type is bold, but for what was faint', () => {
    const isBold = (tone: (typeof TONES)[number]) => getTheme('none', true).change(null, style(tone)) !== '';
    expect(TONES.filter((tone) => !isBold(tone))).toEqual(['faint']);
  });
});

it('a terminal gets the rows that changed, and all of them after it has forgotten them', () => {
  const out = new PassThrough({ encoding: 'utf8' });
  const frames = new FrameTerminal(out as unknown as NodeJS.WriteStream);
  const written = (text: string) => {
    frames.stdout.write(text);
    return String(out.read() ?? '').replaceAll('\u001b[', '<');
  };
  expect(written('a\nb')).toBe('<?2026h<2J<1;1H<Ka<2;1H<Kb<?2026l');
  expect([written('a\nb'), written(''), written('\u001b[?25l')]).toEqual(['', '', '<?25l']);
  expect(written('a\nc')).toBe('<?2026h<2;1H<Kc<?2026l');
  frames.forget();
  expect(written('a')).toBe('<?2026h<2J<1;1H<Ka<?2026l');
});
