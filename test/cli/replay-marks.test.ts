/** The marks of a folder from their parts: tables, links, the teacher's files, and the work that marking takes. */
import { deflateRawSync } from 'node:zlib';
import { describe, expect, test, vi } from 'vitest';
import { loadAssignments } from '../../cli/lesson/assignments.ts';
import { gradeLines, gradesCsv, type SubmissionRow } from '../../cli/lesson/grades-table.ts';
import { readSubmittedFile } from '../../cli/lesson/read-submission.ts';
import { runProgram } from '../../cli/program.ts';
import { paletteFor } from '../../cli/shell/terminal.ts';
import type { System } from '../../sim/index.ts';
import { findAssignedScenario } from '../../sim/lesson/assignments.ts';
import type { FullExercise } from '../../sim/lesson/exercise-runs.ts';
import { gradeExercise } from '../../sim/lesson/grade-goal.ts';
import { createLesson } from '../../sim/lesson/lesson.ts';
import type { Recording, Submission } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { inShell, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { messageOf, withShell, writeFiles } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';
import { answerTo } from './sessions.ts';
import { draft, PLAY, SCENARIO, writeCourse } from './small-course.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, npm_lifecycle_event: 'sim' };
const run = (scenario: string, more = '') => draft('{}', '  []\n', scenario).replace('lesson:\n  {}\n', more);
const read = await writeCourse(folder, {
  plain: run(SCENARIO),
  seeded: run(SCENARIO, "seed: '5'\noverrides: [nodes=3]\n"),
  solved: run(PLAY, 'overrides: [config.patience=1s]\n'),
});
const [plain, seeded, second] = ['plain', 'seeded', 'lessons/second'].map(read);
const sheetOf = (of: Recording, more: Partial<Submission> = {}) =>
  recordingText({ ...of, sheet: { name: 'Ana', notes: '', ...more } });

describe('a table of marks', () => {
  const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
  const row = (name: string, parts: object = {}, notes = '') =>
    ({
      ...{ file: `${name}.txt`, submission: { name, notes }, task: 'Rings', answers: [], goal: null },
      ...{ run: 'unchanged', changes: [], bookmarks: [], check: 'ok', remarks: [], ...parts },
    }) as unknown as SubmissionRow;
  const answers = (...marks: string[]) =>
    marks.map((mark, index) => ({ grade: mark, chosen: ['a', 'b'].slice(index) }));
  const goal = (result: string, tries: number | null) => ({
    result,
    attempts: tries,
    values: ['x=1', 'y=2'],
    falseClaims: [],
  });
  const ROWS = [
    row('Zoe', { answers: answers('first try', 'second try', 'wrong', 'none'), goal: goal('reached', 2) }),
    row('ana', { answers: answers('second try'), goal: goal('missed', 3), changes: ['a', 'b'], bookmarks: ['c', 'd'] }),
    row('Émile', { goal: goal('reached', null), remarks: ['one', 'two'], check: 'edited' }, ' Two\nlines '),
    row('Bob', { task: 'Gossip' }),
  ];

  test('has tasks and students in order, and only the columns that a task needs', () => {
    expect(gradeLines(ROWS, { palette, width: 80 }).join('\n')).toMatchInlineSnapshot(`
      "Gossip
        student  run        sheet
        Bob      unchanged  ok

        Bob (Bob.txt)

      Rings
        student  answers  right  goal            run        sheet
        ana      2        1/1    missed          unchanged  ok
        Émile                    reached         unchanged  edited
        Zoe      1 2 x -  2/4    reached, try 2  unchanged  ok

        ana (ana.txt)
          tried: x=1, y=2
          changed: a, b
          noted: c, d
        Émile (Émile.txt)
          ! one
          ! two
          solution: x=1, y=2
          notes: Two lines
        Zoe (Zoe.txt)
          solution: x=1, y=2

      1 right at the first try, 2 at the second, x wrong, - no answer"
    `);
  });

  test('as CSV has two columns for each question of the longest lesson', () => {
    const rows = gradesCsv([...ROWS, { file: 'other.txt', text: 'no sheet' }]);
    expect(rows.map((cells) => JSON.stringify(cells)).join('\n')).toMatchInlineSnapshot(`
      "["file","student","task","first try","second try","wrong","none","goal","tries","values","run","changes","sheet","notes","question 1","chosen 1","question 2","chosen 2","question 3","chosen 3","question 4","chosen 4","remarks"]
      ["Zoe.txt","Zoe","Rings",1,1,1,1,"reached",2,"x=1, y=2","unchanged","","ok","","first try","a | b","second try","b","wrong","","none","",""]
      ["ana.txt","ana","Rings",0,1,0,0,"missed",3,"x=1, y=2","unchanged","a, b","ok","c\\nd","second try","a | b",null,null,null,null,null,null,""]
      ["Émile.txt","Émile","Rings",0,0,0,0,"reached",null,"x=1, y=2","unchanged","","edited","Two\\nlines",null,null,null,null,null,null,null,null,"one. two"]
      ["Bob.txt","Bob","Gossip",0,0,0,0,null,null,null,"unchanged","","ok","",null,null,null,null,null,null,null,null,""]
      ["other.txt",null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,"no sheet"]"
    `);
    expect(gradesCsv([])[0].slice(-2)).toEqual(['notes', 'remarks']);
    expect(gradesCsv([{ file: 'other.txt', text: '' }])[0].slice(-2)).toEqual(['notes', 'remarks']);
  });

  test.each([
    [300, 'x'.repeat(300)],
    [301, `${'x'.repeat(299)}…`],
  ])('shows notes of %i characters', (length, shown) => {
    expect(gradeLines([row('Ana', {}, 'x'.repeat(length))], { palette, width: 80 }).at(-1)).toBe(`    notes: ${shown}`);
  });
});

describe('what is handed in', () => {
  const packed = (value: unknown) => deflateRawSync(JSON.stringify(value)).toString('base64url');
  const handed = (name: string, text: string) => {
    writeFiles(folder, { [name]: text });
    return readSubmittedFile(name, env);
  };

  test.each([
    ['a.TXT', 'run.html'],
    ['a.webloc', 'run.html?lang=de'],
    ['a.desktop', `run.html?${'x'.repeat(199)}`],
  ])('may be a link in %s', (name, page) => {
    const text = `URL=https://course.example/${page}#${packed({ recording: recordingText(plain) })}\n\nBye`;
    expect(handed(name, text)).toEqual({ recording: plain, isEdited: false });
  });

  test.each([
    [packed({ recording: 'x'.repeat(50) }).slice(0, 12), 'the link is not complete'],
    [packed({ recording: 1 }), 'the link has no recording in it'],
  ])('may be a link of no use: %s', (end, message) => {
    expect(messageOf(() => handed('a.md', `run.html#${end}`))).toBe(message);
  });

  test('is read after an edit only if it is a sheet', () => {
    const edited = handed('a.recording', sheetOf(plain).replace('Ana', 'Bob'));
    expect([edited?.isEdited, edited?.recording.sheet?.name]).toEqual([true, 'Bob']);
    for (const text of [recordingText(plain).replace('1500ms', '2s'), sheetOf(plain).replace('name: Ana', 'nam: Ana')])
      expect(messageOf(() => handed('a.recording', text))).toMatch(/^a\.recording: the recording was changed/);
  });
});

describe("the teacher's files", () => {
  const longer = SCENARIO.replace('4s', '5s');
  writeFiles(folder, {
    'teacher/b.yaml': SCENARIO,
    'teacher/a.yml': longer,
    'teacher/c.txt': SCENARIO,
    'teacher/d.recording': recordingText(plain),
    'teacher/week/e.rec': recordingText(second),
    'two/a.recording': recordingText(plain),
    'two/b.yaml': longer,
    'one/a.recording': recordingText(plain),
    'one/b.recording': sheetOf(plain),
  });
  const namesIn = (against: string) => {
    const { lessons, scenarios } = loadAssignments(against, env);
    return [lessons.length, ...scenarios.map(({ scenario }) => scenario.file)];
  };

  test.each([
    ['teacher', [1, 'teacher/a.yml', 'teacher/b.yaml']],
    ['teacher/week', [1]],
    ['two', [0, 'two/b.yaml']],
    ['one', [0, 'patience.yaml']],
  ])('in %s are its lessons and scenarios, and a plain recording if it is alone', (against, found) => {
    expect(namesIn(against)).toEqual(found);
  });

  test('match a sheet by their text first, and then by their title', () => {
    const fileFor = (text: string) =>
      findAssignedScenario({ ...plain, scenario: { file: 'mine.yaml', text } }, loadAssignments('teacher', env))
        ?.scenario.file;
    expect([SCENARIO, SCENARIO.replace('4s', '6s'), 'title: Other'].map(fileFor)).toEqual([
      'teacher/b.yaml',
      'teacher/a.yml',
      undefined,
    ]);
  });

  test('leave out of the changes the seed and the edits that they have themselves', async () => {
    writeFiles(folder, { 'seeds/a.recording': sheetOf(seeded) });
    const changesAgainst = async (file: string) =>
      /changed: (.*)/.exec(await answerTo(`replay seeds --against ${file}`, { env }))?.[1];
    expect([await changesAgainst('seeded.recording'), await changesAgainst('plain.recording')]).toEqual([
      undefined,
      'seed 5, nodes=3',
    ]);
  });

  test('decide which positions a control has', async () => {
    writeFiles(folder, {
      'controls/a.recording': sheetOf(read('solved'), { challenge: 'Wait' }),
      'fewer.yaml': PLAY.replace('[1ms, 5ms, 1s]', '[1ms, 1s]'),
      'no-play.yaml': SCENARIO,
    });
    const texts = [];
    for (const file of ['fewer.yaml', 'no-play.yaml'])
      texts.push(await answerTo(`replay controls --against ${file}`, { env }));
    expect(texts.join('\n\n')).toMatchInlineSnapshot(`
      "Patience: Wait
        student  goal    run      sheet
        Ana      missed  changed  other task

        Ana (a.recording)
          ! it differs from yours in: scenario; yours counts
          ! it changes more than the challenge allows
          changed: config.patience=1s
      [exit 2]

      Patience: Wait
        student  goal    run      sheet
        Ana      missed  changed  other task

        Ana (a.recording)
          ! it differs from yours in: scenario; yours counts
          ! there is no such challenge
          changed: config.patience=1s
      [exit 2]"
    `);
  });
});

test('an exercise counts the tries up to the first that passes, and names each untruth once', async () => {
  const claim = (patience: string, passed: boolean) => ({
    values: { 'config.patience': patience, nodes: 2 },
    runs: [{ seed: 1, passed, finding: '', messages: 0 }],
  });
  const [exercise, system] = [createLesson(second, '').exercise as FullExercise, systems.get('greeters') as System];
  const goalOf = async (...claims: ReturnType<typeof claim>[]) =>
    (await withShell((shell) => gradeExercise(exercise, claims, system, new Map(), shell))).result;
  expect(await goalOf()).toEqual({ result: 'not tried', attempts: 0, values: [], falseClaims: [] });
  expect(await goalOf(claim('1ms', true), claim('5ms', true), claim('1s', false), claim('9s', true))).toEqual({
    result: 'reached',
    attempts: 3,
    values: ['config.patience=1s'],
    falseClaims: ['it says that a try reached the goal, but that try fails'],
  });
});

describe('a folder', () => {
  test('has the exit code of its first file that is not good', async () => {
    const differs = recordingText({
      ...plain,
      scenario: { ...plain.scenario, text: SCENARIO.replace('1500ms', '2s') },
    });
    writeFiles(folder, {
      'first/a.recording': recordingText(plain),
      'first/b.recording': differs,
      'first/c.recording': '',
      'last/a.recording': '',
      'last/b.recording': differs,
    });
    const codeOf = async (name: string) => (await sim(['replay', name], { env })).code;
    expect([await codeOf('first'), await codeOf('last')]).toEqual([3, 2]);
  });

  test('is not marked if the systems cannot be loaded', async () => {
    writeFiles(folder, { 'alone/a.recording': recordingText(plain) });
    const { code, out, err } = await sim(['replay', 'alone', '--systems', 'nowhere.ts'], { env });
    expect([code, out, err]).toEqual([2, '', expect.stringContaining('nowhere.ts')]);
  });

  test('lets signals through after 20,000 events of a recording, and after 2,000 of a sheet', async () => {
    const recorded = async (seconds: number) => {
      writeFiles(folder, { 'beats.yaml': `system: greeters\nnodes: 10\nduration: ${seconds}s\n` });
      await sim(['beats.yaml', '--quiet', '--force', '--record', 'beats.recording'], { env });
      return read('beats');
    };
    const [long, short] = [await recorded(200), await recorded(45)];
    writeFiles(folder, { 'long/a.recording': recordingText(long), 'short/a.recording': sheetOf(short) });
    const turnsOf = async (name: string) => {
      const turn = vi.fn(async () => {});
      await inShell((shell) => runProgram(['replay', name, '--against', 'beats.yaml'], { ...shell, turn }), { env });
      return turn.mock.calls.length;
    };
    expect([await turnsOf('long'), await turnsOf('short')]).toEqual([
      Math.ceil(long.ended.event / 20_000),
      Math.ceil(short.ended.event / 2_000),
    ]);
    expect(long.ended.event).toBeGreaterThan(20_100);
  });
});
