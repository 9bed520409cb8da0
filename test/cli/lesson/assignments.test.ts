import { describe, expect, test } from 'vitest';
import { loadAssignments } from '../../../cli/lesson/assignments.ts';
import { findAssignedScenario } from '../../../sim/lesson/assignments.ts';
import type { Recording, Submission } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { draft, PLAY, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { answerTo } from '../sessions.ts';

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
