/** A lesson of several parts is submitted and graded as one. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveProgress } from '../../../cli/lesson/progress.ts';
import { createAssignments } from '../../../extensions/grading/assignments.ts';
import { loadAssignments } from '../../../extensions/grading/cli/assignments.ts';
import { createFileGrader } from '../../../extensions/grading/homework/grade-file.ts';
import { readAssignments } from '../../../extensions/web/browser/worker/grading.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import { NO_PROGRESS, type StudentProgress } from '../../../sim/recording/lesson/progress.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { claim, writeCourse } from '../../support/cli/small-course.ts';
import { toBytes } from '../../support/sim/drafts.ts';
import { systems } from '../../support/systems/greeters.ts';
import { sim, withShell } from '../support/shell.ts';

const folder = temporaryFolder();
const read = await writeCourse(folder);
const [first, second] = ['first', 'second'].map((name) => read(`lessons/${name}`));

async function submit(from: string, ...work: readonly Partial<StudentProgress>[]) {
  const home = mkdtempSync(join(folder, 'home-'));
  const env = { INIT_CWD: folder, XDG_STATE_HOME: home };
  for (const [index, each] of work.entries()) {
    const lesson = createLesson([first, second][index], '');
    await withShell((shell) => saveProgress(lesson, { ...NO_PROGRESS, ...each }, shell), { env });
  }
  const file = join(home, 'ana.recording');
  const { out } = await sim(['replay', from, '--submit', file, '--name', 'Ana'], { env });
  return { out, file, recording: readRecording(readFileSync(file), file) };
}

const grade = (recording, assignments = createAssignments([first, second], true)) =>
  createFileGrader({ systemsFor: async () => systems, assignments: () => assignments })({
    file: 'a',
    bytes: toBytes(recordingText(recording)),
  });
function writeHtmlFile() {
  const parts = Object.entries({ first, second }).map(([name, part]) => ({ name, recording: recordingText(part) }));
  const run = JSON.stringify({ format: 1, recording: parts[0].recording, parts });
  const file = join(folder, 'lesson.html');
  writeFileSync(file, `<!doctype html><script type="application/json" id="run">${run}</script>`);
  return file;
}
const grades = (...all: readonly string[]) => all.map((grade) => ({ grade }));
const [RIGHT, SECOND_TRY] = [{ answers: { 0: ['Too short'] } }, { answers: { 0: ['Enough', 'Too short'] } }];

test.each(['first', 'second'])('the submission from the part %s has all parts, in order', async (name) => {
  const { out, recording } = await submit(`lessons/${name}.recording`, RIGHT, {
    ...SECOND_TRY,
    tries: [claim('1s', true)],
  });
  expect(out).toContain('2 of 2 questions answered, 1 right at the first try, 1 attempt');
  expect(await grade(recording)).toMatchObject({
    task: 'Waiting',
    answers: grades('first try', 'second try'),
    goal: { result: 'reached' },
    check: 'ok',
  });
});

test('a part that was left out is unanswered, also if the file lacks it', async () => {
  const { recording } = await submit('lessons/second.recording', {}, RIGHT);
  for (const parts of [recording.sheet.parts, []])
    expect((await grade({ ...recording, sheet: { ...recording.sheet, parts } })).answers).toMatchObject(
      grades('none', 'first try'),
    );
});

test("one of the teacher's files names the whole lesson", async () => {
  const { recording } = await submit('lessons/second.recording', RIGHT, RIGHT);
  const assignments = loadAssignments(join(folder, 'lessons/first.recording'), {});
  expect(await grade(recording, assignments)).toMatchObject({ check: 'ok', answers: grades('first try', 'first try') });
});

test("the teacher's HTML file has the whole lesson, in a terminal and in a browser", async () => {
  const { recording } = await submit('lessons/second.recording', RIGHT, RIGHT);
  const file = writeHtmlFile();
  const site = createAssignments([], false);
  const inBrowser = readAssignments({ files: [{ file, bytes: readFileSync(file) }], site });
  for (const assignments of [loadAssignments(file, {}), inBrowser])
    expect(await grade(recording, assignments)).toMatchObject({ check: 'ok', remarks: [] });
});

test('a student who has only the HTML file submits all parts from a terminal', async () => {
  const { recording } = await submit(writeHtmlFile(), RIGHT, SECOND_TRY);
  expect(await grade(recording)).toMatchObject({ check: 'ok', answers: grades('first try', 'second try') });
});

test('a submission that is submitted again keeps its other parts', async () => {
  const { file } = await submit('lessons/second.recording', RIGHT, RIGHT);
  expect((await submit(file)).out).toContain('2 of 2 questions answered');
});

test('a submission of one part, as earlier releases wrote it, is graded as that part', async () => {
  const sheet = { name: 'Ana', notes: '', work: { ...NO_PROGRESS, ...RIGHT } };
  expect(await grade({ ...first, sheet })).toMatchObject({ task: 'Waiting, part 1', answers: grades('first try') });
});

test('without a terminal, an HTML file names no command that would open the same part again', async () => {
  const { out } = await sim(['replay', '--lesson', writeHtmlFile(), '--no-tui']);
  expect(out).toMatch(/^Next: .*\n {2}It is in the same file\./m);
});
