import { expect, test } from 'vitest';
import type { FileRow } from '../../../../extensions/grading/homework/files.ts';
import {
  COLUMNS,
  compareSubmissions,
  gradesByTask,
  gradesCsv,
} from '../../../../extensions/grading/homework/tables.ts';

const CHOICES = [
  { letter: 'A', text: 'red', isRight: false },
  { letter: 'B', text: 'green', isRight: true },
];
const answer = (grade: string, ...chosen: string[]) => ({ grade, chosen, question: 'Which?', choices: CHOICES });
const row = (name: string, parts: object = {}) =>
  ({
    ...{ file: `${name}.txt`, status: 'graded', submission: { name, notes: '' }, task: 'Rings', answers: [] },
    ...{ goal: null, run: 'unchanged', changes: [], bookmarks: [], check: 'ok', remarks: [], ...parts },
  }) as unknown as FileRow;
const goal = (result: string) => ({ result, attempts: 2, values: ['x=1', 'y=2'] });

const ROWS = [
  row('Zoe', { answers: [answer('first try', 'green')], goal: goal('reached') }),
  row('ana', { answers: [answer('second try', 'red', 'green')], goal: goal('missed'), bookmarks: ['c', 'd'] }),
  row('Émile', { answers: [answer('none')], remarks: ['one', 'two'], check: 'edited' }),
  row('=Bob', { task: 'Gossip', changes: ['a', 'b'] }),
  { file: 'max.txt', status: 'failed', student: 'Max', text: 'too long' },
] as const;

test('each task has its students in order, and only the columns that it needs', () => {
  const [gossip, rings] = gradesByTask(ROWS);
  expect(gossip).toMatchObject({ task: 'Gossip', columns: ['student', 'run', 'sheet'], reached: null });
  expect(rings.rows.map(({ submission }) => submission.name)).toEqual(['ana', 'Émile', 'Zoe']);
});

test('two lessons with one title and different questions have a table each', () => {
  const other = row('Ben', { answers: [{ ...answer('first try', 'green'), question: 'Why?' }] });
  const tables = gradesByTask([ROWS[0], other]);
  expect(tables.map(({ questions, rows }) => [questions[0].text, rows.length])).toEqual([
    ['Which?', 1],
    ['Why?', 1],
  ]);
});

test('the summary counts first choices, and those who reached the goal', () => {
  expect(gradesByTask(ROWS)[1]).toMatchObject({
    questions: [{ text: 'Which?', choices: CHOICES.map((choice) => ({ ...choice, count: 1 })), unanswered: 1 }],
    reached: 1,
  });
});

test('two submissions of one task under one name are both graded, and each names the other', () => {
  const rows = [row('Émile'), row('Ana'), row('emile'), row('Ana', { task: 'Gossip' })];
  expect(compareSubmissions(rows).map(({ remarks }) => remarks)).toEqual([
    ['this name is also on emile.txt; each counts'],
    [],
    ['this name is also on Émile.txt; each counts'],
    [],
  ]);
});

test('the CSV file has a byte order mark, a row for each file, and two columns for each question', () => {
  expect(gradesCsv(ROWS).split('\r\n')).toEqual([
    '\ufefffile,student,task,first try,second try,wrong,none,goal,tries,values,run,changes,sheet,notes,question 1,chosen 1,remarks',
    'Zoe.txt,Zoe,Rings,1,0,0,0,reached,2,"x=1, y=2",unchanged,,ok,,first try,green,',
    'ana.txt,ana,Rings,0,1,0,0,missed,2,"x=1, y=2",unchanged,,ok,"c\nd",second try,red | green,',
    'Émile.txt,Émile,Rings,0,0,0,1,,,,unchanged,,edited,,none,,one. two',
    `'=Bob.txt,'=Bob,Gossip,0,0,0,0,,,,unchanged,"a, b",ok,,,,`,
    'max.txt,Max,,,,,,,,,,,,,,,too long',
    '',
  ]);
});

test("a student's answers have one symbol for each question", () => {
  const answers = ['first try', 'second try', 'wrong', 'none'].map((grade) => answer(grade));
  expect(COLUMNS.answers(row('Zoe', { answers }))).toBe('1 2 x -');
});
