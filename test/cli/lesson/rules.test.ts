/** The rules of an exercise, and what its author is told about a mistake. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadProgress, saveProgress } from '../../../cli/lesson/progress.ts';
import { systems } from '../../../protocols/registry.ts';
import {
  currentExercise,
  initialLessonState,
  type LessonAction,
  type LessonState,
  lessonPanel,
  lessonReducer,
  nextActionFor,
  refusalReason,
} from '../../../sim/lesson/lesson.ts';
import { NO_PROGRESS, parseProgress } from '../../../sim/lesson/progress.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { lessonNamed } from '../../support/sim/course.ts';

const lesson = lessonNamed('03-two-neighbours-crash');
const moved = (state: LessonState, ...actions: readonly LessonAction[]) =>
  actions.reduce((before, action) => lessonReducer(lesson, before, action), state);
const choose = (text: string) => ({ kind: 'choose', text }) as const;
const NEXT = { kind: 'next' } as const;
const folder = temporaryFolder();

describe('an exercise', () => {
  const start = moved(initialLessonState(lesson), { kind: 'goTo', stop: lesson.stops.length });
  const tried = (...passed: readonly boolean[]): LessonAction => ({
    kind: 'tried',
    result: {
      values: start.values,
      runs: passed.map((each, seed) => ({ seed, passed: each, finding: '', messages: 0 })),
    },
  });
  const set = (key: string, value: number) => ({ kind: 'set', key: `config.${key}`, value }) as const;

  test('takes only its keys and values, and not too many of them', () => {
    expect(moved(start, set('replicas', 9), set('idBits', 3))).toBe(start);
    expect(refusalReason(lesson, moved(start, set('replicas', 3)), NEXT)).toBeNull();
    expect(refusalReason(lesson, moved(start, set('replicas', 3), set('successors', 4)), NEXT)).toBe(
      'Change at most 1 setting.',
    );
  });

  test('needs all seeds, and gives its hint after three tries', () => {
    const luck = tried(true, false);
    expect(currentExercise(lesson, moved(start, luck, luck))).toMatchObject({ hint: null, solved: null });
    expect(currentExercise(lesson, moved(start, luck, luck, luck))?.hint).toBe(lesson.exercise?.hint);
    expect(nextActionFor(lesson, moved(start, luck))).toBe('a try');
    expect(moved(start, tried(true, true), NEXT).leaves).toBe(1);
  });

  test('ends the lesson only together with the answers, and the work is kept on the device', async () => {
    expect(moved(start, tried(true)).work.isDone).toBe(false);
    const answer = (state: LessonState) =>
      moved(state, ...(lessonPanel(lesson, state).question?.choices ?? []).map(({ text }) => choose(text)), NEXT);
    const begun = answer(initialLessonState(lesson));
    expect(initialLessonState(lesson, begun.work).stop).toBe(1);
    const done = moved(lesson.stops.reduce(answer, initialLessonState(lesson)), tried(true));
    expect(moved(done, { kind: 'again' })).toEqual(initialLessonState(lesson));

    const env = { XDG_STATE_HOME: folder, INIT_CWD: process.cwd() };
    saveProgress(lesson, done.work, { env, err: { write: expect.unreachable, isTerminal: false, columns: 80 } });
    expect(loadProgress(lesson, env)).toEqual({ ...done.work, isDone: true });
    expect((await sim(['list'], { systems, env })).out.match(/\S+ ✓/g)).toEqual(['03-two-neighbours-crash ✓']);
    for (const kept of [null, 'text', { [lesson.id]: { answers: 3 } }])
      expect(parseProgress(kept, lesson.id)).toBe(NO_PROGRESS);
  });
});

describe('a draft', () => {
  const [, DRAFT] = /```yaml\n(peerscope-recording.*?)```/s.exec(readFileSync('docs/lessons.md', 'utf8')) ?? [];
  const rewritten = async (text: string) => {
    mkdirSync(join(folder, 'own'), { recursive: true });
    writeFileSync(join(folder, 'own/a.recording'), text);
    return sim(['replay', '--rewrite', 'a.recording'], { systems, env: { INIT_CWD: join(folder, 'own') } });
  };

  test('from the manual becomes a lesson, which stays the same when it is written again', async () => {
    expect(await rewritten(DRAFT)).toMatchObject({ code: 0, err: '' });
    const text = readFileSync(join(folder, 'own/a.recording'), 'utf8');
    expect(text).toContain('hint: ');
    await rewritten(text);
    expect(readFileSync(join(folder, 'own/a.recording'), 'utf8')).toBe(text);
  });

  test('with a mistake gets its line and column', async () => {
    const mistakes = [
      ['because: It has', 'becuase: It has'],
      [', because: It has crashed too.', ''],
      [', right: true', ', because: No.'],
      ['peer: 26', 'peer: 27'],
      ['look: "10"', 'look: "11"'],
      ['hide: [way]', 'hide: [all]'],
      [/ {4}ask: .*\n/, ''],
      ['key: config.replicas', 'key: config.copies'],
      ['[1, 2, 3]', '[1, 2, many]'],
      ['[1, 2, 3]', '[1, 2, 3], given: 4'],
      [/ {2}expect: .*\n/, ''],
      ['    hint:', '    scenario: |\n      system: chord\n      duration: soon\n    hint:'],
      ['name: second-lesson', 'name: ../second'],
    ] as const;
    const told: string[] = [];
    for (const [right, wrong] of mistakes) {
      const { code, err } = await rewritten(DRAFT.replace(right, wrong));
      const [, line = '0', column = '0', what] = /^a\.recording:(\d+):(\d+): (.*)/.exec(err) ?? [];
      const there = DRAFT.replace(right, wrong)
        .split('\n')
        [Number(line) - 1]?.slice(Number(column) - 1, Number(column) + 11);
      told.push(`${code} "${there}" ${(what ?? err).slice(0, 130)}`);
    }
    expect(told).toMatchInlineSnapshot(`
      [
        "2 "becuase: It " invalid recording: moments.0.choices.1: Unrecognized key: "becuase"",
        "2 "{ peer: 26 }" invalid recording: moments.0.choices.1: expected \`because\`, the reason why this choice is wrong, or \`right: true\`",
        "2 "- { peer: 34" invalid recording: moments.0.choices: expected exactly one choice with \`right: true\`",
        "2 "27, because:" moments.0.choices.1.peer: bookmark "Two crashes": no process has the name 27 then",
        "2 ""11"" moments.0.look: bookmark "Two crashes": no process has the name 11 then",
        "2 "all]" invalid recording: moments.0.hide.0: Invalid option: expected one of "owner"|"way"|"links"|"unknown"",
        "2 "bookmark: Tw" invalid recording: moments.0: expected \`ask\`, the question for these choices",
        "2 "config.copie" lesson.exercise.change.0.key: found unknown key "copies", expected one of: idBits, successors, replicas, stabilize, fixFingers, ch",
        "2 "many] }" lesson.exercise.change.0.values.2: found "many", expected a number",
        "2 "4 }" invalid recording: lesson.exercise.change.0.given: expected one of \`values\`",
        "2 "task: Change" lesson.exercise.scenario: expected a scenario with \`expect\`, which is the goal",
        "2 "soon" lesson.exercise.scenario: duration: found "soon", expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or ",
        "2 "../second, t" invalid recording: lesson.next.name: expected the name of a lesson in the same folder, without ".recording"",
      ]
    `);
  });
});
