import { describe, expect, it } from 'vitest';
import { changesBetween, summarize, tabulate, treeLines } from '../../../player/wording/state-tree.ts';
import { set, type Trie } from '../../../protocols/common/trie.ts';

/** As a person reads it: depth, name, value, and what can be opened or has changed. */
function lines(value: unknown, options: { toggled?: readonly string[]; before?: unknown } = {}): readonly string[] {
  return treeLines(value, { toggled: options.toggled ?? [], before: options.before }).map(
    ({ depth, name, value: text, branch, changed }) =>
      `${'  '.repeat(depth)}${branch === 'open' ? '▾ ' : branch === 'shut' ? '▸ ' : ''}${name} ${text}${changed ? ' Δ' : ''}`,
  );
}

const table = (...names: readonly string[]): Trie<number> =>
  names.reduce<Trie<number>>((trie, name, index) => set(trie, name, index), null);

describe('a state as a tree', () => {
  it('has its first level open, and opens what is toggled', () => {
    const state = { id: 7, peer: { id: 8, address: 1 }, list: [1, 2], none: [] };
    expect(lines(state)).toEqual(['id 7', '▸ peer {id 8, address 1}', '▸ list [1 2]', 'none []']);
    expect(lines(state, { toggled: ['peer'] })).toEqual([
      'id 7',
      '▾ peer {id 8, address 1}',
      '  id 8',
      '  address 1',
      '▸ list [1 2]',
      'none []',
    ]);
  });

  it('marks what is not what it was', () => {
    const before = { id: 7, peer: { id: 8 }, gone: 1 };
    expect(lines({ id: 7, peer: { id: 9 }, gone: 1 }, { before })).toEqual(['id 7', '▸ peer {id 9} Δ', 'gone 1']);
  });

  it('shows a value that has no parts', () => {
    expect(lines(5)).toEqual(['value 5']);
    expect(lines(null)).toEqual(['value null']);
  });

  it('shows a large map by its entries, not by how it is kept', () => {
    const trie = table('song', 'film', 'book');
    expect(lines({ index: trie }, { toggled: ['index'] })).toEqual([
      '▾ index {book 2, film 1, song 0}',
      '  book 2',
      '  film 1',
      '  song 0',
    ]);
    expect(summarize(table(...Array.from({ length: 40 }, (_, i) => `f${i}`)))).toBe('{40 entries}');
  });
});

describe('what an event changed', () => {
  it('is told part by part, as deep as both are alike', () => {
    const before = { value: 1, heard: { count: 2, from: 3 }, list: [1, 2] };
    const after = { value: 1, heard: { count: 3, from: 3 }, list: [1, 2, 3] };
    expect(changesBetween(before, after)).toEqual([
      { path: 'heard.count', before: '2', after: '3' },
      { path: 'list', before: '[1 2]', after: '[1 2 3]' },
    ]);
  });

  it('is nothing where nothing changed, and the whole where the shape did', () => {
    expect(changesBetween({ a: [1] }, { a: [1] })).toEqual([]);
    expect(changesBetween(null, { a: 1 })).toEqual([{ path: '', before: 'null', after: '{a 1}' }]);
  });

  it('names the entry of a large map', () => {
    const before = { index: table('song', 'film') };
    const after = { index: set(table('song', 'film'), 'book', 9) };
    expect(changesBetween(before, after)).toEqual([{ path: 'index.book', before: '–', after: '9' }]);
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

describe('similar records', () => {
  const users = {
    ana: { name: 'ana', admin: true, visits: 12 },
    bernard: { name: 'bernard', admin: false, visits: 3 },
  };

  it('are a table with aligned columns, without the field that repeats the key', () => {
    expect(lines({ users }, { toggled: ['users'] }).slice(1)).toEqual([
      '          admin  visits',
      '  ▸ ana     true   12',
      '  ▸ bernard false  3',
    ]);
  });

  it.each([[[1, 2]], [[[1], [2]]], [[{ a: 1 }, { b: 1 }]], [{ a: { x: 1 }, b: 2 }], [[]], [null]])(
    '%j is no table',
    (value) => {
      expect(tabulate(value)).toBeNull();
    },
  );
});

it('a long list that grows or shrinks has changed only in those entries', () => {
  const log = Array.from({ length: 30 }, (_, term) => ({ term }));
  expect(changesBetween({ log }, { log: [...log, { term: 99 }] })).toEqual([
    { path: 'log.30', before: '–', after: '{term 99}' },
  ]);
  expect(changesBetween({ log }, { log: log.slice(1) })).toEqual([{ path: 'log.0', before: '{term 0}', after: '–' }]);
});
