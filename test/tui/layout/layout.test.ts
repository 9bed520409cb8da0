/** Which panels the detailed screen has, and which ones `tab` visits. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ViewModel } from '../../../player/view-model/view-model.ts';
import { arrangePanels, focusOrder } from '../../../tui/layout/layout.ts';
import type { Ui } from '../../../tui/model/ui.ts';
import type { Size } from '../../../tui/screen/surface.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';
import { uiOf } from '../../support/ui/panel-props.ts';

const lesson = (isOver: boolean, exercise: object | null) =>
  ({ lesson: { state: { isOver }, lesson: { exercise } } }) as Ui;
const contentOf = (words = 20, parts = {}) =>
  ({
    about: { parts: [['Shows', 'word '.repeat(words)]] },
    scene: { card: [['Successor', ['n1']]] },
    answers: [{}],
    gauges: [],
    chapters: [],
    wrongResults: [{}],
    isDetailed: true,
    ...parts,
  }) as ViewModel;
const arrange = (size: Size, wishes: Partial<Ui>, words?: number, parts?: object) =>
  arrangePanels(size, uiOf(size, wishes), contentOf(words, parts));
const panelsOf = (...given: Parameters<typeof arrange>) =>
  arrange(...given).columns.flatMap(({ width, panels }) => panels.map((panel) => ({ ...panel, width })));
const sizesFrom = (columns: number, rows: number) =>
  fc.record({ columns: fc.integer({ min: columns, max: 260 }), rows: fc.integer({ min: rows, max: 90 }) });

test.each<[number, number, Partial<Ui>, string]>([
  [80, 24, {}, 'picture | requests over events'],
  [60, 24, {}, 'picture'],
  [60, 40, {}, 'picture over requests'],
  [80, 24, { selected: 0 }, 'picture | node'],
  [120, 40, { selected: 0 }, 'picture | node over requests'],
  [80, 24, { showsFocus: true }, 'picture over log'],
  [120, 40, { showsFocus: true }, 'picture over log | requests over events'],
  [80, 24, { main: 'log' }, 'log'],
  [120, 40, { main: 'log' }, 'log | picture over requests'],
  [120, 40, { large: true }, 'picture'],
  [80, 24, { explanation: {} as Ui['explanation'] }, 'picture | why'],
  [60, 24, lesson(false, {}), 'picture over lesson'],
  [120, 40, { ...lesson(true, {}), figure: { kind: 'exercise' } as Ui['figure'] }, 'picture | lesson'],
  [80, 24, { introduces: true }, 'picture | about over requests over events'],
])('%i × %i with %j: %s', (columns, rows, wishes, names) => {
  const layout = arrange({ columns, rows }, wishes);
  expect(layout.columns.map(({ panels }) => panels.map(({ name }) => name).join(' over ')).join(' | ')).toBe(names);
});

const BOXES = { scene: { form: 'lanes', boxes: [], arrows: [] } };
const TABLES = { scene: { showsAllTables: true, tables: [{ columns: [], rows: [{ cells: ['1', '2', '4'] }] }] } };

test.each<[string, number, Partial<Ui>, object, string]>([
  ['empty panels yield their room', 24, {}, { answers: [], wrongResults: [] }, 'picture'],
  ['so does one of them', 24, {}, { wrongResults: [] }, 'picture | requests'],
  ['boxes get the whole width', 24, {}, BOXES, 'picture'],
  ['a selection does not move boxes', 24, { selected: 0 }, BOXES, 'picture'],
  ['boxes leave the rows that they do not need', 44, {}, BOXES, 'picture over requests over events'],
  [
    'the description does not hide routing tables',
    24,
    { introduces: true },
    TABLES,
    'picture | node over about over requests over events',
  ],
])('%s', (_, rows, wishes, parts, names) => {
  const { columns } = arrange({ columns: 80, rows }, wishes, 90, parts);
  expect(columns.map(({ panels }) => panels.map(({ name }) => name).join(' over ')).join(' | ')).toBe(names);
});

test('from 80 × 24 on, the picture has at least half of the screen without the tab bar', async () => {
  await fc.assert(
    fc.property(sizesFrom(80, 24), fc.constantFrom(null, 0), (size, selected) => {
      const [{ name, width, rows }] = panelsOf(size, { selected });
      expect(name).toBe('picture');
      expect(2 * width * rows).toBeGreaterThanOrEqual(size.columns * (size.rows - 1));
    }),
  );
});

test('a description of any length is shown, and takes no room from the picture', async () => {
  await fc.assert(
    fc.property(sizesFrom(80, 24), fc.integer({ min: 1, max: 250 }), (size, words) => {
      const [picture, ...others] = panelsOf(size, { introduces: true }, words);
      expect(picture).toEqual(panelsOf(size, {}, words)[0]);
      expect(others[0].name).toBe('about');
    }),
  );
});

test.each([
  ['news', 80, 24],
  ['gossip', 80, 24],
  ['superpeer', 120, 40],
])('an explanation leaves the boxes of %s where they are, at %i × %i', (system, columns, rows) => {
  const { press, screen } = openScenario(`demo/${system}`, { size: { columns, rows }, isDetailed: true });
  const findCorners = () =>
    screen()
      .split('\n')
      .map((row) => [...row.matchAll(/╭─ /g)].map(({ index }) => index));
  press('end', 'o', 'enter', 'enter', ...at('+1s'));
  const before = findCorners();
  press('y');
  expect(screen()).toContain('Why?');
  expect(before.flat().length).toBeGreaterThanOrEqual(3);
  expect(findCorners()).toEqual(before);
});

test('each panel that tab visits is shown, and the log has room for its lines', async () => {
  await fc.assert(
    fc.property(sizesFrom(60, 12), fc.constantFrom(null, 0), (size, selected) => {
      for (const focus of focusOrder(size, uiOf(size, { selected }))) {
        const panel = panelsOf(size, { selected, focus, showsFocus: true }).find(({ name }) => name === focus);
        expect(panel?.width).toBeGreaterThanOrEqual(focus === 'log' ? 59 : 30);
      }
    }),
  );
});

test.each([
  [120, 40, 'picture log requests metrics events'],
  [80, 24, 'picture requests metrics events log'],
])('at %i × %i, tab visits %s', (columns, rows, names) => {
  expect(focusOrder({ columns, rows }, uiOf({ columns, rows })).join(' ')).toBe(names);
});
