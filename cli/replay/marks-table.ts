/** The marks of a folder: a table for each task, and one CSV table for all files. */
import type { AnswerMark } from '../../sim/recording/marks.ts';
import type { CsvTable } from '../../sim/report/csv.ts';
import { visible } from '../../sim/visible.ts';
import { hangingIndent, type Layout, table } from '../text/layout.ts';
import type { Goal } from './goals.ts';
import type { Marked } from './marking.ts';

/** `file` is its name in the folder. */
export type SheetRow = Marked & { readonly file: string };

/** A file without a sheet, or one that cannot be read. */
export interface OtherRow {
  readonly file: string;
  readonly text: string;
}

const SIGNS: Readonly<Record<AnswerMark, string>> = { 'first try': '1', 'second try': '2', wrong: 'x', none: '-' };
const LONGEST_NAME = 20;
/** The CSV has all of them. */
const LONGEST_NOTES = 300;

export function marksLines(rows: readonly SheetRow[], layout: Layout): readonly string[] {
  const tasks = [...new Set(rows.map(({ task }) => task))].sort();
  const key = '1 right at the first try, 2 at the second, x wrong, - no answer';
  return [
    ...tasks.flatMap((task) => [
      layout.palette.heading(visible(task)),
      ...taskLines(
        rows.filter((row) => row.task === task).sort((a, b) => a.sheet.name.localeCompare(b.sheet.name, 'en')),
        layout,
      ),
      '',
    ]),
    ...(rows.some(({ answers }) => answers.length > 0) ? [layout.palette.dim(key), ''] : []),
  ].slice(0, -1);
}

function taskLines(rows: readonly SheetRow[], layout: Layout): readonly string[] {
  const { palette, width } = layout;
  const columns: Record<string, (row: SheetRow) => string> = {
    student: ({ sheet }) => cut(visible(sheet.name), LONGEST_NAME),
    answers: ({ answers }) => answers.map(({ mark }) => SIGNS[mark]).join(' '),
    right: (row) => (row.answers.length === 0 ? '' : `${rightOf(row)}/${row.answers.length}`),
    goal: ({ goal }) => (goal === null ? '' : goalText(goal)),
    run: ({ run }) => (run === 'differs' ? palette.bad(run) : run),
    sheet: ({ check }) => (check === 'ok' ? check : palette.bad(check)),
  };
  const shown = Object.entries(columns).filter(([, cell]) => rows.some((row) => cell(row) !== ''));
  const cells = [shown.map(([name]) => palette.dim(name)), ...rows.map((row) => shown.map(([, cell]) => cell(row)))];
  const aligns = shown.map(() => 'left' as const);
  return [...table(cells, aligns, 2, width), '', ...rows.flatMap((row) => detailLines(row, layout))];
}

function detailLines({ file, sheet, goal, changes, noted, remarks }: SheetRow, layout: Layout): readonly string[] {
  const { palette, width } = layout;
  const line = (label: string, text: string) =>
    text === '' ? [] : hangingIndent(`${label}: `, visible(text), 4, width);
  return [
    ...hangingIndent('', `${visible(sheet.name)} ${palette.dim(`(${visible(file)})`)}`, 2, width),
    ...remarks.flatMap((remark) => hangingIndent('! ', visible(remark), 4, width)).map(palette.bad),
    ...line(goal?.result === 'reached' ? 'solution' : 'tried', goal?.values.join(', ') ?? ''),
    ...line('changed', changes.join(', ')),
    ...line('noted', noted.join(', ')),
    ...line('notes', cut(sheet.notes.replace(/\s+/g, ' '), LONGEST_NOTES)),
  ];
}

const cut = (text: string, most: number) =>
  [...text].length <= most ? text : `${[...text].slice(0, most - 1).join('')}…`;

const countOf = ({ answers }: Marked, wanted: AnswerMark) => answers.filter(({ mark }) => mark === wanted).length;
const rightOf = (row: Marked) => countOf(row, 'first try') + countOf(row, 'second try');
const goalText = ({ result, tries }: Goal) => (result === 'reached' && tries ? `${result}, try ${tries}` : result);

export function marksCsv(rows: readonly (SheetRow | OtherRow)[]): CsvTable {
  const most = Math.max(0, ...rows.map((row) => ('sheet' in row ? row.answers.length : 0)));
  type Column = readonly [name: string, cell: (row: SheetRow) => string | number | null];
  const columns: readonly Column[] = [
    ['student', ({ sheet }) => visible(sheet.name)],
    ['task', ({ task }) => visible(task)],
    ...(Object.keys(SIGNS) as AnswerMark[]).map((mark): Column => [mark, (row) => countOf(row, mark)]),
    ['goal', ({ goal }) => goal?.result ?? null],
    ['tries', ({ goal }) => goal?.tries ?? null],
    ['values', ({ goal }) => goal?.values.join(', ') ?? null],
    ['run', ({ run }) => run],
    ['changes', ({ changes }) => changes.join(', ')],
    ['sheet', ({ check }) => check],
    ['notes', ({ sheet, noted }) => [sheet.notes, ...noted].join('\n').trim()],
    ...Array.from({ length: most }, (_, index): Column[] => [
      [`question ${index + 1}`, ({ answers }) => answers[index]?.mark ?? null],
      [`chosen ${index + 1}`, ({ answers }) => answers[index]?.chosen.join(' | ') ?? null],
    ]).flat(),
  ];
  return [
    ['file', ...columns.map(([name]) => name), 'remarks'],
    ...rows.map((row) =>
      'sheet' in row
        ? [row.file, ...columns.map(([, cell]) => cell(row)), row.remarks.join('. ')]
        : [row.file, ...columns.map(() => null), row.text],
    ),
  ];
}
