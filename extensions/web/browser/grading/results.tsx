/** The grades of a class: for each task a summary and a table, and then all other files. */

import { escapeLine, escapeText } from '../../../../sim/base/escape.ts';
import type { FileRow, SubmissionRow, UngradedRow } from '../../../grading/homework/files.ts';
import {
  COLUMNS,
  type ColumnName,
  gradesByTask,
  gradesCsv,
  isSuspect,
  percent,
  type QuestionSummary,
  type TaskGrades,
  ungradedRows,
} from '../../../grading/homework/tables.ts';
import { download } from '../download.ts';
import { t, tChoice } from '../language/t.ts';

export function Results({ rows }: { readonly rows: readonly FileRow[] }) {
  const others = ungradedRows(rows);
  const failed = others.filter(({ status }) => status === 'failed').length;
  const saveCsv = () => download('grades.csv', new Blob([gradesCsv(rows)], { type: 'text/csv' }));
  return (
    <>
      <div className="totals">
        <p role="status">
          {t('{n} submission is graded.|{n} submissions are graded.', { n: rows.length - others.length })}{' '}
          {failed > 0 && (
            <a className="suspect" href="#other-files">
              {t('{n} file could not be graded.|{n} files could not be graded.', { n: failed })}
            </a>
          )}
        </p>
        <button type="button" className="main" onClick={saveCsv}>
          {t('Save the grades as CSV')}
        </button>
      </div>
      {gradesByTask(rows).map((grades, index) => (
        <Task key={index} grades={grades} />
      ))}
      {others.length > 0 && <OtherFiles rows={others} />}
    </>
  );
}

const headings = (): Readonly<Record<ColumnName, string>> => ({
  student: t('Student'),
  answers: t('Answers'),
  first: t('First try'),
  right: t('Correct'),
  goal: t('Goal'),
  run: t('Replay'),
  sheet: t('Submission'),
});

function cellText(row: SubmissionRow, column: ColumnName): string {
  const text = COLUMNS[column](row);
  if (column === 'student') return text;
  if (column === 'goal' && row.goal?.result === 'reached' && row.goal.attempts)
    return t('reached, attempt {n}', { n: row.goal.attempts });
  const words: Readonly<Record<string, string>> = {
    reached: t('reached'),
    missed: t('missed'),
    'not tried': t('not tried'),
    unconfirmed: t('unconfirmed'),
    unchanged: t('unchanged'),
    changed: t('changed'),
    own: t('own'),
    differs: t('differs'),
    earlier: t('earlier release'),
    edited: t('edited'),
    'other task': t('other task'),
    'not compared': t('not compared'),
  };
  return words[text] ?? text;
}

function Task({ grades }: { readonly grades: TaskGrades }) {
  const { task, release, rows, columns, questions, reached } = grades;
  const names = headings();
  const title = t(escapeLine(task));
  return (
    <section className="task-grades">
      <h2>{release === undefined ? title : t('{title} (as in version {release})', { title, release })}</h2>
      <p className="hint">
        {t('{n} submission.|{n} submissions.', { n: rows.length })}{' '}
        {reached !== null && t('{share} reached the goal.', { share: percent(reached, rows.length) })}{' '}
        {questions.length > 0 && t('The bars show the first choice of each student.')}
      </p>
      <ol className="class-summary">
        {questions.map((question, index) => (
          <Question key={index} number={index + 1} question={question} all={rows.length} />
        ))}
      </ol>
      {questions.length > 0 && (
        <p className="hint">{t('Answers: 1 right at the first try, 2 at the second, x wrong, - no answer')}</p>
      )}
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column}>{names[column]}</th>
            ))}
            <th>{t('File and notes')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              {columns.map((column) => (
                <td key={column} data-column={column} className={isSuspect(row, column) ? 'suspect' : undefined}>
                  {cellText(row, column)}
                </td>
              ))}
              <Details row={row} />
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface QuestionProps {
  readonly number: number;
  readonly question: QuestionSummary;
  readonly all: number;
}

const typedLabel = (isRight: boolean) => (isRight ? t('Correct') : t('wrong answer'));

function Question({ number, question: { text, choices, unanswered }, all }: QuestionProps) {
  const bars = [
    ...choices.map((choice) => ({
      ...choice,
      label: choice.letter === '' ? typedLabel(choice.isRight) : escapeLine(tChoice(text, choice.text)),
    })),
    ...(unanswered === 0 ? [] : [{ letter: '-', label: t('No answer'), isRight: false, count: unanswered }]),
  ];
  return (
    <li>
      <h3>
        {number}. {t(escapeLine(text))}
      </h3>
      <ul>
        {bars.map(({ letter, label, isRight, count }) => (
          <li key={letter + label} data-right={isRight}>
            <b>{letter}</b>
            <span>
              {label}{' '}
              {isRight && (
                <span role="img" aria-label={t('Correct')}>
                  ✓
                </span>
              )}
            </span>
            <span>{percent(count, all)}</span>
            <progress value={count} max={all} aria-hidden="true" />
          </li>
        ))}
      </ul>
    </li>
  );
}

function Details({ row: { file, submission, goal, changes, bookmarks, remarks } }: { readonly row: SubmissionRow }) {
  const values = goal?.values.join(', ') ?? '';
  const lines = [
    values && (goal?.result === 'reached' ? t('Solution: {values}', { values }) : t('Tried: {values}', { values })),
    changes.length > 0 && t('Changed: {values}', { values: changes.join(', ') }),
    ...bookmarks,
    submission.notes.trim(),
  ];
  return (
    <td className="details">
      <small>{escapeLine(file)}</small>
      {remarks.length > 0 && <p className="suspect">{escapeText(remarks.join('\n'))}</p>}
      <p>{escapeText(lines.filter(Boolean).join('\n'))}</p>
    </td>
  );
}

function OtherFiles({ rows }: { readonly rows: readonly UngradedRow[] }) {
  return (
    <section className="task-grades" id="other-files">
      <h2>{t('Other files')}</h2>
      <table>
        <tbody>
          {rows.map(({ file, student, status, text }, index) => (
            <tr key={index}>
              <td>{escapeLine(student === undefined ? file : `${file} (${student})`)}</td>
              <td className={status === 'failed' || status === 'differs' ? 'suspect' : undefined}>
                {escapeLine(text)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
