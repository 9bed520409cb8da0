/** Which panels a screen has, and at which sizes that changes. */
import { expect, test } from 'vitest';
import type { ViewModel } from '../../../session/view/view-model.ts';
import type { Ui } from '../../../tui/model/ui.ts';
import { arrangePanels } from '../../../tui/screen/layout.ts';
import { uiOf } from '../../support/ui/panel-props.ts';
import { gallery, sweep } from '../render-part.ts';

const lesson = (isOver: boolean, exercise: object | null) =>
  ({ lesson: { state: { isOver }, lesson: { exercise } } }) as Ui;

const WISHES: Readonly<Record<string, Partial<Ui>>> = {
  plain: { focus: 'picture' },
  selected: { focus: 'picture', selected: 0 },
  introduces: { introduces: true },
  log: { main: 'log' },
  metrics: { main: 'metrics', focus: 'metrics' },
  large: { large: true },
  why: { explanation: {} as Ui['explanation'] },
  'large lesson': { ...lesson(false, {}), large: true },
  'end of a lesson': lesson(true, null),
  exercise: lesson(true, {}),
};

const standings = (count: number) =>
  Array(count).fill({ text: 'x'.repeat(20), note: 'y'.repeat(5) }) as ViewModel['expectations'];

function layout(columns: number, rows: number, wishes: Partial<Ui>, expectations = 0) {
  return arrangePanels({ columns, rows }, uiOf({ columns, rows }, wishes), { expectations: standings(expectations) });
}

test('the panels change at these sizes', async () => {
  const namesOf = ({ columns }: ReturnType<typeof layout>) =>
    columns.map(({ panels }) => panels.map(({ name }) => name).join(' over ')).join(' | ');
  const cases = Object.entries(WISHES).flatMap(([name, wishes]) => [
    sweep(`${name}, 30 rows, columns from`, 40, 200, (columns) => namesOf(layout(columns, 30, wishes))),
    ...[60, 120].map((columns) =>
      sweep(`${name}, ${columns} columns, rows from`, 12, 60, (rows) => namesOf(layout(columns, rows, wishes))),
    ),
  ]);
  await expect(gallery(Object.assign({}, ...cases))).toMatchFileSnapshot('testdata/layout.txt');
});

test.each([
  ['plain', 70, [39, 30]],
  ['plain', 100, [61, 38]],
  ['plain', 300, [223, 76]],
  ['why', 129, [64, 64]],
  ['why', 130, [80, 49]],
])('%s with %i columns has these widths', (name, columns, widths) => {
  expect(layout(columns, 30, WISHES[name]).columns.map(({ width }) => width)).toEqual(widths);
});

test.each([
  [
    'plain',
    [
      [100, 40],
      [46, 46, 48],
    ],
  ],
  [
    'introduces',
    [
      [100, 40],
      [56, 42, 42],
    ],
  ],
  [
    'why',
    [
      [100, 40],
      [70, 35, 35],
    ],
  ],
  [
    'end of a lesson',
    [
      [100, 40],
      [63, 38, 39],
    ],
  ],
])('%s shares its rows by weight', (name, rows) => {
  expect(layout(150, 144, WISHES[name]).columns.map(({ panels }) => panels.map((each) => each.rows))).toEqual(rows);
});

test.each([
  // Each takes 30 columns, and a row keeps 10 free.
  [70, 36, 2, false, 1],
  [69, 36, 2, false, 2],
  [70, 36, 2, true, 2],
  [70, 36, 9, false, 3],
  [70, 35, 9, false, 1],
  [70, 20, 9, false, 1],
  [70, 19, 9, false, 0],
])('%i × %i with %i expectations, large %s: %i rows for them', (columns, rows, count, large, wanted) => {
  expect(layout(columns, rows, { large }, count)).toMatchObject({ expectationRows: wanted, rows: rows - 4 - wanted });
});
