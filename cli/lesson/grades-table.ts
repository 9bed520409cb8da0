/** The grades of a folder: a text table for each task, and one CSV table for all files. */

import { escapeLine } from '../../sim/base/escape.ts';
import type { AnswerGrade } from '../../sim/lesson/grade-answers.ts';
import type { GoalGrade } from '../../sim/lesson/grade-goal.ts';
import type { GradedSubmission } from '../../sim/lesson/grade-submission.ts';
import type { CsvTable } from '../../sim/report/csv.ts';
import { hangingIndent, type Layout, table } from '../text/layout.ts';

/** `file` is its name in the folder. */
export type SubmissionRow = GradedSubmission & { readonly file: string };

/** A file that is not a submission, or that cannot be read. */
export interface OtherRow {
  readonly file: string;
  readonly text: string;
}

const GRADE_SYMBOLS: Readonly<Record<AnswerGrade, string>> = {
  'first try': '1',
  'second try': '2',
  wrong: 'x',
  none: '-',
};
const MAX_NAME_WIDTH = 20;
/** The CSV table has the notes in full. */
const MAX_NOTES_WIDTH = 300;

export function gradeLines(rows: readonly SubmissionRow[], layout: Layout): readonly string[] {
  const tasks = [...new Set(rows.map(({ task }) => task))].sort();
  const key = '1 right at the first try, 2 at the second, x wrong, - no answer';
  return [
    ...tasks.flatMap((task) => [
      layout.palette.heading(escapeLine(task)),
      ...taskLines(
        rows
          .filter((row) => row.task === task)
          .sort((a, b) => a.submission.name.localeCompare(b.submission.name, 'en')),
        layout,
      ),
      '',
    ]),
    ...(rows.some(({ answers }) => answers.length > 0) ? [layout.palette.dim(key), ''] : []),
  ].slice(0, -1);
}

function taskLines(rows: readonly SubmissionRow[], layout: Layout): readonly string[] {
  const { palette, width } = layout;
  const columns: Record<string, (row: SubmissionRow) => string> = {
    student: ({ submission }) => truncate(escapeLine(submission.name), MAX_NAME_WIDTH),
    answers: ({ answers }) => answers.map(({ grade }) => GRADE_SYMBOLS[grade]).join(' '),
    right: (row) => (row.answers.length === 0 ? '' : `${countCorrect(row)}/${row.answers.length}`),
    goal: ({ goal }) => (goal === null ? '' : goalText(goal)),
    run: ({ run }) => (run === 'differs' ? palette.bad(run) : run),
    sheet: ({ check }) => (check === 'ok' ? check : palette.bad(check)),
  };
  const shown = Object.entries(columns).filter(([, cell]) => rows.some((row) => cell(row) !== ''));
  const cells = [shown.map(([name]) => palette.dim(name)), ...rows.map((row) => shown.map(([, cell]) => cell(row)))];
  const aligns = shown.map(() => 'left' as const);
  return [...table(cells, aligns, 2, width), '', ...rows.flatMap((row) => detailLines(row, layout))];
}

function detailLines(
  { file, submission, goal, changes, bookmarks, remarks }: SubmissionRow,
  layout: Layout,
): readonly string[] {
  const { palette, width } = layout;
  const line = (label: string, text: string) =>
    text === '' ? [] : hangingIndent(`${label}: `, escapeLine(text), 4, width);
  return [
    ...hangingIndent('', `${escapeLine(submission.name)} ${palette.dim(`(${escapeLine(file)})`)}`, 2, width),
    ...remarks.flatMap((remark) => hangingIndent('! ', escapeLine(remark), 4, width)).map(palette.bad),
    ...line(goal?.result === 'reached' ? 'solution' : 'tried', goal?.values.join(', ') ?? ''),
    ...line('changed', changes.join(', ')),
    ...line('noted', bookmarks.join(', ')),
    ...line('notes', truncate(submission.notes.replace(/\s+/g, ' '), MAX_NOTES_WIDTH)),
  ];
}

const truncate = (text: string, max: number) =>
  [...text].length <= max ? text : `${[...text].slice(0, max - 1).join('')}…`;

const countGrade = ({ answers }: GradedSubmission, wanted: AnswerGrade) =>
  answers.filter(({ grade }) => grade === wanted).length;
const countCorrect = (row: GradedSubmission) => countGrade(row, 'first try') + countGrade(row, 'second try');
const goalText = ({ result, attempts }: GoalGrade) =>
  result === 'reached' && attempts ? `${result}, try ${attempts}` : result;

export function gradesCsv(rows: readonly (SubmissionRow | OtherRow)[]): CsvTable {
  const questionCount = Math.max(0, ...rows.map((row) => ('submission' in row ? row.answers.length : 0)));
  type Column = readonly [name: string, cell: (row: SubmissionRow) => string | number | null];
  const columns: readonly Column[] = [
    ['student', ({ submission }) => escapeLine(submission.name)],
    ['task', ({ task }) => escapeLine(task)],
    ...(Object.keys(GRADE_SYMBOLS) as AnswerGrade[]).map((grade): Column => [grade, (row) => countGrade(row, grade)]),
    ['goal', ({ goal }) => goal?.result ?? null],
    ['tries', ({ goal }) => goal?.attempts ?? null],
    ['values', ({ goal }) => goal?.values.join(', ') ?? null],
    ['run', ({ run }) => run],
    ['changes', ({ changes }) => changes.join(', ')],
    ['sheet', ({ check }) => check],
    ['notes', ({ submission, bookmarks }) => [submission.notes, ...bookmarks].join('\n').trim()],
    ...Array.from({ length: questionCount }, (_, index): Column[] => [
      [`question ${index + 1}`, ({ answers }) => answers[index]?.grade ?? null],
      [`chosen ${index + 1}`, ({ answers }) => answers[index]?.chosen.join(' | ') ?? null],
    ]).flat(),
  ];
  return [
    ['file', ...columns.map(([name]) => name), 'remarks'],
    ...rows.map((row) =>
      'submission' in row
        ? [row.file, ...columns.map(([, cell]) => cell(row)), row.remarks.join('. ')]
        : [row.file, ...columns.map(() => null), row.text],
    ),
  ];
}
