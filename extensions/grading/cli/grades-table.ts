/** The grades of a folder as text and as JSON. `extensions/grading/homework/tables.ts` has their content. */

import { hangingIndent, type Layout, table } from '../../../cli/text/layout.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import { FORMATS } from '../../../sim/base/formats.ts';
import type { FileRow, SubmissionRow } from '../homework/files.ts';
import {
  COLUMNS,
  type ColumnName,
  gradesByTask,
  isSuspect,
  percent,
  type QuestionSummary,
  type TaskGrades,
  ungradedRows,
} from '../homework/tables.ts';

const MAX_NAME_WIDTH = 20;
/** The CSV table has the notes in full. */
const MAX_NOTES_WIDTH = 300;
const KEY = '1 right at the first try, 2 at the second, x wrong, - no answer';

export function gradeLines(rows: readonly FileRow[], layout: Layout): readonly string[] {
  const tasks = gradesByTask(rows);
  const others = ungradedRows(rows).map(({ file, student, text }) =>
    escapeLine(`${file}${student === undefined ? '' : ` (${student})`}: ${text}`),
  );
  const blocks = [
    ...tasks.flatMap((task) => [
      [layout.palette.heading(headingText(task)), ...tableLines(task, layout)],
      summaryLines(task, layout),
      task.rows.flatMap((row) => detailLines(row, layout)),
    ]),
    tasks.some(({ questions }) => questions.length > 0) ? [layout.palette.dim(KEY)] : [],
    others,
  ];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])).slice(1);
}

const headingText = ({ task, release }: TaskGrades) =>
  escapeLine(release === undefined ? task : `${task} (as in version ${release})`);

function tableLines({ rows, columns }: TaskGrades, { palette, width }: Layout): readonly string[] {
  const cell = (row: SubmissionRow, column: ColumnName) => {
    const text = COLUMNS[column](row);
    if (column === 'student') return truncate(text, MAX_NAME_WIDTH);
    return isSuspect(row, column) ? palette.bad(text) : text;
  };
  const cells = [
    columns.map((name) => palette.dim(name === 'sheet' ? 'submission' : name)),
    ...rows.map((row) => columns.map((name) => cell(row, name))),
  ];
  return table(
    cells,
    columns.map(() => 'left'),
    2,
    width,
  );
}

/** One submission needs no summary. */
function summaryLines({ rows, questions, reached }: TaskGrades, { width }: Layout): readonly string[] {
  const all = rows.length;
  if (all === 1 || (questions.length === 0 && reached === null)) return [];
  return [
    `  ${counted(all, 'submission')}${questions.length === 0 ? '' : ', and their first choices'}`,
    ...questions.flatMap((each, index) => hangingIndent(`question ${index + 1}: `, choicesText(each, all), 4, width)),
    ...(reached === null ? [] : [`    goal: ${percent(reached, all)} reached it`]),
  ];
}

function choicesText({ choices, unanswered }: QuestionSummary, all: number): string {
  const chosen = choices
    .filter(({ count, isRight }) => count > 0 || isRight)
    .sort((a, b) => b.count - a.count)
    .map(({ count, letter, text, isRight }, index) =>
      letter === ''
        ? `${percent(count, all)} ${text}`
        : [percent(count, all), index === 0 && 'chose', letter, isRight && '(right)'].filter(Boolean).join(' '),
    );
  return [...chosen, ...(unanswered === 0 ? [] : [`${percent(unanswered, all)} no answer`])].join(', ');
}

function detailLines(
  { file, submission, goal, changes, bookmarks, remarks }: SubmissionRow,
  layout: Layout,
): readonly string[] {
  const { palette, width } = layout;
  const line = (label: string, text: string) =>
    text === '' ? [] : hangingIndent(`${label}: `, escapeLine(text), 4, width);
  return [
    // Not wrapped, so that the name of the file can be searched for.
    `  ${escapeLine(submission.name)} ${palette.dim(`(${escapeLine(file)})`)}`,
    ...remarks.flatMap((remark) => hangingIndent('! ', escapeLine(remark), 4, width)).map(palette.bad),
    ...line(goal?.result === 'reached' ? 'solution' : 'tried', goal?.values.join(', ') ?? ''),
    ...line('changed', changes.join(', ')),
    ...line('noted', bookmarks.join(', ')),
    ...line('notes', truncate(submission.notes.replace(/\s+/g, ' '), MAX_NOTES_WIDTH)),
  ];
}

const truncate = (text: string, max: number) =>
  [...text].length <= max ? text : `${[...text].slice(0, max - 1).join('')}…`;

/** `docs/how-to/grade.md` describes it. */
export function gradesJson(rows: readonly FileRow[]): unknown {
  return {
    format: FORMATS.result,
    files: rows.map(fileJson),
    tasks: gradesByTask(rows).map(({ task, release, rows, questions, reached }) => ({
      task,
      release,
      submissions: rows.length,
      questions,
      reached,
    })),
  };
}

function fileJson(row: FileRow): unknown {
  const { file, status } = row;
  if (status !== 'graded') return { file, status, student: row.student ?? null, remarks: [row.text] };
  const { submission, task, release, answers, goal, run, changes, check, bookmarks, remarks } = row;
  return {
    ...{ file, status, student: submission.name, task, release },
    seed: submission.work?.seed,
    answers: answers.map(({ grade, chosen, instance }) => ({ grade, chosen, ...instance })),
    goal: goal && { result: goal.result, tries: goal.attempts, values: goal.values },
    ...{ run, changes, sheet: check, notes: submission.notes, bookmarks, remarks },
  };
}
