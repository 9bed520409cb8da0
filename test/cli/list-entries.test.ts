/** What `list` says of each scenario and lesson in a folder, and what `new` asks. */
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { type ListedLesson, lessonLines, listLessons, orderLessons } from '../../cli/lesson/list.ts';
import { templateFor } from '../../cli/new/purpose.ts';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { withColourNames } from '../support/cli/colours.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';
import { answering } from './answering.ts';
import { answerTo } from './sessions.ts';
import { draft, SCENARIO, writeCourse } from './small-course.ts';

const folder = temporaryFolder();
const envIn = (name: string) => ({ INIT_CWD: join(folder, name), PEERSCOPE_COMMAND: 'ps' });
const GOOD = '# Shows: a quiet minute.\nsystem: greeters\nduration: 1m\n';
writeFiles(folder, {
  'project/scenarios/b.yaml': GOOD,
  'project/scenarios/a/deep.yml': GOOD,
  'project/scenarios/study.yaml': 'study: how many?\n',
  'project/outside.yaml': GOOD,
  'wrong/one.yaml': `${GOOD}nodes: many\n`,
  'wrong/two.yaml': `${GOOD}nodes: many\nseed: [1]\n`,
  'wrong/unread.yaml': `${GOOD}network: { matrix: . }\n`,
  'empty/notes.txt': '',
});

describe('list', () => {
  test('looks in the folder "scenarios" by default, and in the folders below it', async () => {
    const { code, out } = await sim(['list', '--json'], { env: envIn('project') });
    const good = { system: 'greeters', shows: 'a quiet minute.', broken: null };
    expect([code, JSON.parse(out)]).toEqual([
      0,
      {
        lessons: [],
        scenarios: [
          { file: 'scenarios/a/deep.yml', ...good },
          { file: 'scenarios/b.yaml', ...good },
          { file: 'scenarios/study.yaml', system: 'study', shows: 'how many?', broken: null },
        ],
      },
    ]);
  });

  test('names the first mistake of a scenario, and counts the others', async () => {
    expect(await answerTo('list wrong', { env: envIn('.'), isTerminal: true })).toMatchInlineSnapshot(`
      "<heading>wrong/one.yaml</>
      <bad>  invalid: line 4: nodes: found "many"</>
      <heading>wrong/two.yaml</>
      <bad>  invalid: line 4: nodes: found "many" (and 1 more)</>
      <heading>wrong/unread.yaml</>
      <bad>  invalid: wrong/unread.yaml: . cannot be read: it is a directory</>
      [exit 0]"
    `);
  });

  test('says that a folder has no scenario, but not if it has one', async () => {
    expect(await answerTo('list empty', { env: envIn('.') })).toBe('There is no scenario (*.yaml) in empty.\n[exit 0]');
    expect(await answerTo('list project/scenarios/a', { env: envIn('.'), isTerminal: true })).toBe(
      '<heading>project/scenarios/a/deep.yml</><dim> (greeters)</>\n  A quiet minute.\n[exit 0]',
    );
  });
});

describe('the lessons of a folder', () => {
  const env = envIn('course');
  beforeAll(async () => {
    await writeCourse(env.INIT_CWD, {
      'lessons/silent': draft('title: Silent', undefined, SCENARIO.replace(/^#.*\n/, '')),
    });
    writeFiles(env.INIT_CWD, { 'patience.yaml': SCENARIO, 'lessons/damaged.recording': 'nothing' });
    await sim(['patience.yaml', '--quiet', '--record', 'lessons/no-stops.recording'], { env });
  });
  const shows = 'Greetings that time out.';

  test('are the recordings that can be read and have a stop', () => {
    expect(listLessons('.', env).map((lesson) => [lesson.file, lesson.name, lesson.shows, lesson.isDone])).toEqual([
      ['lessons/extra.recording', 'extra', shows, false],
      ['lessons/first.recording', 'first', shows, false],
      ['lessons/second.recording', 'second', shows, false],
      ['lessons/silent.recording', 'silent', '', false],
    ]);
  });

  test('come before its scenarios, and are all in the JSON', async () => {
    expect(await answerTo('list .', { env })).toMatchInlineSnapshot(`
      "Lessons
        ps replay --lesson lessons/first.recording
        first  Greetings that time out.

      Extra lessons
        extra   Greetings that time out.
        silent

      patience.yaml (greeters)
        Greetings that time out.
      [exit 0]"
    `);
    const { lessons } = JSON.parse((await sim(['list', '.', '--json'], { env })).out);
    expect([lessons.length, lessons[0]]).toEqual([4, { file: 'lessons/extra.recording', shows }]);
  });
});

describe('a list of lessons', () => {
  const lesson = (name: string, details: ListedLesson['details'] = {}, isDone = false): ListedLesson => ({
    file: `${name}.recording`,
    name,
    shows: 'Something.',
    details,
    isDone,
  });
  const palette = paletteFor({ write: () => {}, isTerminal: true, columns: 80 }, true, {});
  const linesOf = (...lessons: readonly ListedLesson[]) =>
    lessonLines(lessons, { palette, width: 80 }, 'ps').map(withColourNames);
  const head = (name: string) => ['<heading>Lessons</>', `<dim>  ps replay --lesson ${name}.recording</>`];

  test.each([
    [[false, false], 'part-1'],
    [[true, false], 'part-2'],
    [[false, true], 'part-1'],
    [[true, true], 'part-1'],
  ])('names a lesson with the parts done: %j by %s', (done, name) => {
    const parts = done.map((isDone, index) => lesson(`part-${index + 1}`, { number: 1, part: index + 1 }, isDone));
    expect(orderLessons(parts).course.map((each) => each.name)).toEqual([name]);
  });

  test('is empty without lessons', () => {
    expect(linesOf()).toEqual([]);
  });

  test.each([{}, { number: 1 }])('has no second heading for one lesson with %j', (details) => {
    expect(linesOf(lesson('only', details))).toEqual([...head('only'), '  only  Something.', '']);
  });

  test('has the extras below the course, and proposes one when the course is done', () => {
    expect(linesOf(lesson('more'), lesson('basic', { number: 1 }, true))).toEqual([
      ...head('more'),
      '  basic ✓  Something.',
      '',
      '<heading>Extra lessons</>',
      '  more  Something.',
      '',
    ]);
  });
});

describe('new', () => {
  const asked = (...answers: readonly string[]) => withShell((shell) => templateFor({}, answering(shell, answers)));

  test('lists the purposes with their numbers', async () => {
    expect((await asked('')).out).toBe(`What is the project for?
  1  protocol  a protocol, a scenario and a test
  2  course    a start page, a scenario and a lesson
  3  study     a scenario, and a study that varies it
A number or a name, or Enter for a protocol: \n`);
  });

  test.each([
    [['1'], 'ping', 0],
    [['3'], 'study', 0],
    [['c'], 'course', 0],
    [['0', '4', 'st'], 'study', 2],
  ])('takes the answers %j for %s, after %i mistakes', async (answers, example, mistakes) => {
    const { result, err } = await asked(...answers);
    expect([result.example, err.split('\n').length - 1]).toEqual([example, mistakes]);
  });

  test('refuses a folder with a single file, before it looks at the options', async () => {
    expect(await answerTo('new empty --for study --example ping', { env: envIn('.') })).toBe(
      '! empty: this folder has files already\n[exit 2]',
    );
  });
});
