import { expect, it } from 'vitest';
import type { SceneTable } from '../../../sim/index.ts';
import { drawOverview, drawTable } from '../../../tui/picture/routing-tables.ts';
import type { Span } from '../../../tui/screen/style.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

const toText = (lines: readonly (readonly Span[])[]) =>
  lines.map((line) =>
    line
      .map(([text]) => text)
      .join('')
      .trim()
      .replace(/ +/g, ' '),
  );

const tableOf = (process: number, entries: readonly number[], used = -1): SceneTable => ({
  process,
  title: 'Finger table',
  columns: ['i', 'start', 'successor'],
  rows: entries.map((entry, i) => ({ cells: [i + 1, process + 2 ** i, entry].map(String), isUsed: i === used })),
});

it.each([
  [120, 40],
  [80, 24],
])('at %i × %i, the dashboard has all five rows of the selected node', (columns, rows) => {
  const run = openScenario('textbook/chord-van-steen');
  run.press(...at('0.5s'));
  run.select('1');
  run.dashboard.resize({ columns, rows });
  expect(run.screen()).toMatch(/1 +2 +4\b.*\n.*2 +3 +4\b.*\n.*3 +5 +9\b.*\n.*4 +9 +9\b.*\n.*5 +17 +18\b/);
});

it('a table that is too long merges rows with the same entry', () => {
  const lines = toText(drawTable(tableOf(1, [4, 4, 9, 9, 18]), { columns: 40, rows: 4 }));
  expect(lines).toEqual(['i start successor', '1–2 2 4', '3–4 5 9', '5 17 18']);
});

it('an overview without room for all tables keeps those with a mark', () => {
  const tables = [tableOf(1, [2, 3]), tableOf(2, [3, 4]), tableOf(3, [4, 6], 1)];
  expect(toText(drawOverview(tables, String, { columns: 11, rows: 3 }).lines)).toEqual([
    'i [1] [3]',
    '1 2→2 4→4',
    '2 3→3 ▸5→6',
  ]);
});

it.each([
  [['alice', 'roberto'], 'i[al…][ro…]'],
  [['server-1', 'server-2'], 'i[…-1][…-2]'],
])('the long names %j stand above their own tables, and differ', (names, heading) => {
  const tables = [tableOf(0, [1, 3]), tableOf(1, [3, 3])];
  expect(toText(drawOverview(tables, (i) => names[i], { columns: 30, rows: 3 }).lines)[0]).toBe(heading);
});

it.each([12, 20, 40])('a table with a column for each digit keeps all its cells in %i columns', (columns) => {
  const cells = [
    ['0', '0133', '1121', '2103', '3132'],
    ['1', '0033', '0121', '0203', '3132'],
  ];
  const table = {
    process: 0,
    title: 'Table',
    columns: ['row', '0', '1', '2', '3'],
    rows: cells.map((each) => ({ cells: each })),
  };
  const room = { columns, rows: 2 };
  for (const lines of [drawTable(table, room), drawOverview([table], String, room).lines]) {
    const shown = toText(lines).map((line) => line.slice(0, columns));
    expect(shown.join().match(/\d{4}/g).sort()).toEqual(cells.flatMap((row) => row.slice(1)).sort());
  }
});

const routesOf = (process: number, ...rows: readonly string[]): SceneTable => ({
  process,
  title: 'Routes',
  columns: ['to', 'via', 'cost'],
  rows: rows.map((row) => ({ cells: row.split(' ') })),
});

it('does not merge rows that have names instead of numbers', () => {
  const lines = drawTable(routesOf(0, 'b b 1', 'c c 1', 'd b 2'), { columns: 40, rows: 2 });
  expect(toText(lines)).toEqual(['to via cost', 'b b 1', 'c c 1', 'd b 2']);
});

it.each([
  ['other rows', ['a a 1', 'c a 2']],
  ['fewer rows', ['b b 1']],
])('an overview has the tables in full if one has %s', (_, rows) => {
  const tables = [routesOf(0, 'b b 1', 'c c 1'), routesOf(1, ...rows)];
  const { lines } = drawOverview(tables, String, { columns: 40, rows: 20 });
  expect(toText(lines)).toEqual(['[0]', 'to via cost', 'b b 1', 'c c 1', '[1]', 'to via cost', ...rows]);
});
