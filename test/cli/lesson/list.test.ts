import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { type ListedLesson, lessonLines, listLessons, orderLessons } from '../../../cli/lesson/list.ts';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { withColourNames } from '../../support/cli/colours.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { outputOf } from '../sessions.ts';

const folder = temporaryFolder();
const envIn = (name: string) => ({ INIT_CWD: join(folder, name), PEERSCOPE_COMMAND: 'ps' });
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
    expect(await outputOf('list .', { env })).toMatchInlineSnapshot(`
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
    expect(lessons.length).toBe(4);
    expect(lessons[0]).toEqual({ file: 'lessons/extra.recording', shows });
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

  test.each([
    [false, 'b'],
    [true, 'a'],
  ])('proposes the first lesson that is not done, or else the first of all (%s)', (isDone, next) => {
    expect(linesOf(lesson('a', { number: 1 }, true), lesson('b', { number: 2 }, isDone)).slice(0, 2)).toEqual(
      head(next),
    );
  });
});
