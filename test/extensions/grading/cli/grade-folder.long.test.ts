import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FAMOUS } from '../../../../loader/famous.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { claim, LESSON_DRAFTS, SCENARIO } from '../../../support/cli/small-course.ts';
import { plainDraft, recordDraft, submissionText, withScenario } from '../../../support/sim/drafts.ts';
import { linkTo, workText, zipOf } from '../../support/homework.ts';
import { compareTranscript, sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder };
const replay = (...args: readonly string[]) => sim(['replay', ...args], { env });

const [first, second, plain] = [LESSON_DRAFTS.first, LESSON_DRAFTS.second, plainDraft(SCENARIO)].map((text) =>
  recordDraft(text),
);
const edited = recordDraft(plainDraft(SCENARIO, "seed: '5'\noverrides: [nodes=3]", '[{ bookmark: Gone, at: 3s }]'));
const differs = withScenario(plain, SCENARIO.replace('1500ms', '2s'));
const solved = { answers: { 0: ['Too short'] }, tries: [claim('5ms', false), claim('1s', true)] };

writeFiles(folder, {
  'lessons/first.recording': recordingText(first),
  'lessons/week 2/second.rec': recordingText(second),
  'teacher/patience.yaml': SCENARIO,
  'class/Zoe_1_assignsubmission_file/a.recording': workText(second, 'Zoe', solved, ' Two\nlines \u001b[2J'),
  'class/Zoe_1_assignsubmission_file/report.pdf': '%PDF',
  'class/b.txt': [first, second]
    .map((part) => linkTo(workText(part, 'A name that is too long', { answers: { 0: ['Enough', 'Too short'] } })))
    .join('\n'),
  'class/c.recording': workText(second, 'Cleo', { tries: [claim('9s', true)] }, 'word '.repeat(61)),
  'class/d.recording': workText(first, 'Dan', {}).replace('Dan', 'Dora'),
  'class/e.md': linkTo(recordingText(edited)),
  'class/f.recording': submissionText(withScenario(plain, 'system: greeters\nnodes: 1000000\nduration: 1s'), 'Max'),
  'one/a.recording': workText(first, 'Ana', { answers: { 0: ['Enough'] } }),
  'runs.zip': zipOf({
    a: submissionText(plain, 'Ana'),
    b: submissionText(edited, 'Ben'),
    c: submissionText(differs, 'Cleo'),
  }),
});

test('a teacher grades folders', () => compareTranscript(`${import.meta.dirname}/testdata/grade-folder.txt`, { env }));

test.each([
  [{ 'a.recording': recordingText(plain), 'b.pdf': '%PDF', 'package.json': '{' }, 0],
  [{ 'a.recording': recordingText(plain), 'b.recording': recordingText(differs), 'c.recording': '' }, 3],
  [{ 'a.recording': '', 'b.recording': recordingText(differs) }, 2],
])('the exit code is that of the first file with a problem, and other files have none (%#)', async (files, code) => {
  writeFiles(join(folder, `code-${code}`), files);
  expect((await replay(`code-${code}`)).code).toBe(code);
});

test('--json has each file, and the summary', async () => {
  const { files, tasks } = JSON.parse((await replay('class', '--against', 'lessons', '--json')).out);
  expect(files).toHaveLength(8);
  expect(files[0]).toMatchObject({
    student: 'Zoe',
    answers: [{ grade: 'first try' }],
    goal: { result: 'reached', tries: 2 },
  });
  expect(files.at(-1)).toMatchObject({ file: 'f.recording', status: 'failed', student: 'Max' });
  expect(tasks[1]).toMatchObject({
    task: 'Waiting, part 2',
    submissions: 3,
    reached: 1,
    questions: [{ unanswered: 1 }],
  });
});

test('--grades can write the grades into the folder, again and again', async () => {
  writeFiles(folder, { 'again/a.recording': workText(first, 'Ana', {}) });
  for (const _ of [1, 2]) await replay('again', '--against', 'lessons', '--grades', 'again/grades.csv', '--force');
  expect(readFileSync(join(folder, 'again/grades.csv'), 'utf8')).toMatch(/^\ufefffile,.*\r\na\.recording,Ana,.*\r\n$/);
});

test('a submission reads no data file, graded or replayed', async () => {
  const text = SCENARIO.replace('10ms }', '10ms, matrix: { file: delays.csv } }');
  writeFiles(folder, {
    'data/delays.csv': '0,5\n5,0\n',
    'data/a.yaml': text,
    'data/a.recording': submissionText(withScenario(plain, text), 'Ana'),
  });
  const inData = (...args: readonly string[]) => sim(args, { env: { INIT_CWD: join(folder, 'data') } });
  expect((await inData('a.yaml', '--quiet')).err).toBe('');
  expect((await inData('replay', '.')).out).toMatch(
    /^a\.recording \(Ana\): its scenario cannot be read: .*delays\.csv/,
  );
  expect((await inData('replay', 'a.recording')).err).toContain('delays.csv');
});

test('a symbolic link that leaves the folder is not followed', async () => {
  writeFiles(folder, { 'linked/b.recording': recordingText(plain) });
  symlinkSync(join(folder, 'one/a.recording'), join(folder, 'linked/a.recording'));
  symlinkSync(folder, join(folder, 'linked/up'));
  const { out } = await replay('linked');
  expect(out.match(/^\S+(?=: it is a symbolic link)/gm)).toEqual(['a.recording', 'up']);
});

test('grades that need a look are in colour', async () => {
  const { out } = await sim(['replay', 'runs.zip', '--against', 'teacher'], { env, isTerminal: true });
  expect(out).toContain('\u001b[31mdiffers');
});

test("a lesson of a famous bug is graded, and its notes are not the student's", async () => {
  const lesson = join(FAMOUS, 'paid-twice/paid-twice.recording');
  writeFiles(folder, { 'famous/notes.txt': '' });
  await replay(lesson, '--submit', 'famous/pia.recording', '--name', 'Pia');
  const { files } = JSON.parse((await replay('famous', '--json')).out);
  expect(files[1]).toMatchObject({ student: 'Pia', run: 'unchanged', sheet: 'ok', bookmarks: [] });
});
