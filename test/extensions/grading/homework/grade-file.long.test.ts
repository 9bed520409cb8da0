import { describe, expect, test } from 'vitest';
import { type AssignedScenario, createAssignments } from '../../../../extensions/grading/assignments.ts';
import { createFileGrader } from '../../../../extensions/grading/homework/grade-file.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { LIMITS, type Limits } from '../../../../player/lesson/budget.ts';
import { systems as shipped } from '../../../../protocols/registry.ts';
import type { Recording } from '../../../../sim/recording/recording.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { CRASH, claim, LESSON_DRAFTS, PLAY, SCENARIO } from '../../../support/cli/small-course.ts';
import { HOMEWORK, solveByHand } from '../../../support/sim/chord-homework.ts';
import { plainDraft, recordDraft, submissionText, toBytes, withScenario } from '../../../support/sim/drafts.ts';
import { systems } from '../../../support/systems/greeters.ts';
import { workText } from '../../support/homework.ts';

const record = (scenario: string, more = '', moments = '[]') => recordDraft(plainDraft(scenario, more, moments));
const scenarioOf = (text: string) => ({ scenario: { file: 'a.yaml', text }, seed: null, overrides: [] });
const [plain, lesson] = [record(SCENARIO), recordDraft(LESSON_DRAFTS.second)];

function graderFor(assigned: readonly AssignedScenario[], limits: Partial<Limits> = {}) {
  const host = {
    systemsFor: async () => new Map([...systems, ...shipped]),
    assignments: () => createAssignments(assigned, true),
  };
  const grade = createFileGrader(host, { ...LIMITS, ...limits });
  return (text: string) => grade({ file: 'a', bytes: toBytes(text) });
}

describe('the changes of a run', () => {
  const grade = (run: Recording, assigned: AssignedScenario) => graderFor([assigned])(submissionText(run, 'Ana'));

  test.each([
    ['', SCENARIO, []],
    ["seed: '1'", SCENARIO, []],
    ["seed: '7'", `${SCENARIO}seed: 7\n`, []],
    ["seed: '1'", `${SCENARIO}seed: 7\n`, ['seed 1']],
    ["seed: '5'\noverrides: [nodes=3]", SCENARIO, ['seed 5', 'nodes=3']],
  ])('are those that make it differ from the scenario (%j, %#)', async (more, text, changes) => {
    const run = changes.length === 0 ? 'unchanged' : 'changed';
    expect(await grade(record(text, more), scenarioOf(text))).toMatchObject({ run, changes });
  });

  test("leave out the seed, the edits, the faults and the notes of the teacher's recording", async () => {
    const [more, note] = ["seed: '5'\noverrides: [nodes=3]", '{ bookmark: Look, at: 1s, note: Here. }'];
    const given = record(SCENARIO, more, `[${note}, ${CRASH}]`);
    const own = record(SCENARIO, more, `[${note}, ${CRASH}, { bookmark: Mine, at: 3s, note: Gone. }]`);
    expect(await grade(own, given)).toMatchObject({ run: 'unchanged', changes: [], bookmarks: ['Mine: Gone.'] });
  });

  test("do not count for a scenario that is the student's own", async () => {
    expect(await grade(record(SCENARIO.replace('4s', '5s')), scenarioOf(SCENARIO))).toMatchObject({ run: 'own' });
  });
});

describe('a comment', () => {
  const commented = (text: string) => `# Other words.\n${text.replace('\n', ' # here too\n\n')}`;

  test('is no difference between scenarios', async () => {
    const row = await graderFor([scenarioOf(commented(SCENARIO))])(submissionText(plain, 'Ana'));
    expect(row).toMatchObject({ run: 'unchanged' });
  });

  test('is no difference between lessons, or between their exercises', async () => {
    const row = await graderFor([withScenario(lesson, commented(lesson.scenario.text))])(workText(lesson, 'Ana', {}));
    expect(row).toMatchObject({ check: 'ok', remarks: [] });
  });
});

describe('a lesson', () => {
  const grade = graderFor([lesson]);

  test('counts the tries up to the first that passes', async () => {
    const tries = [claim('1ms', false), claim('5ms', false), claim('1s', true), claim('9s', true)];
    expect(await grade(workText(lesson, 'Ana', { tries }))).toMatchObject({
      goal: { result: 'reached', attempts: 3, values: ['config.patience=1s'] },
      check: 'ok',
      remarks: [],
    });
  });

  test('has an unconfirmed goal if a success does not recur, because any release may have made the attempt', async () => {
    expect(await grade(workText(lesson, 'Ana', { tries: [claim('1ms', true)] }))).toMatchObject({
      goal: { result: 'unconfirmed' },
      check: 'ok',
      remarks: [expect.stringContaining('attempt 1 reached the goal, but with this release it misses it')],
    });
  });

  test('is edited if attempts have values that no UI offers, and names that once', async () => {
    expect(await grade(workText(lesson, 'Ana', { tries: [claim('7s', true), claim('8s', true)] }))).toMatchObject({
      goal: { result: 'not tried' },
      check: 'edited',
      remarks: ['an attempt has values that the exercise does not allow'],
    });
  });

  test("is graded by the teacher's answers, also if the digest was renewed", async () => {
    const forged = recordDraft(
      LESSON_DRAFTS.second.replace('right: true', 'because: No.').replace('because: The way is longer.', 'right: true'),
    );
    expect(await grade(workText(forged, 'Ana', { answers: { 0: ['Enough'] } }))).toMatchObject({
      answers: [{ grade: 'wrong' }],
      check: 'other task',
    });
  });

  test('is the same task if an earlier version recorded it', async () => {
    expect(await grade(workText({ ...lesson, engine: '0.4.0' }, 'Ana', {}))).toMatchObject({ check: 'ok' });
  });

  test("has the student's branch, which must replay too", async () => {
    const { ended, moments, trail } = record(SCENARIO, '', `[${CRASH}]`);
    const withBranch = (fingerprint: string) =>
      grade(submissionText(lesson, 'Ana', { branch: { ended: { ...ended, fingerprint }, moments, trail } }));
    expect(await withBranch(ended.fingerprint)).toMatchObject({ run: 'changed', changes: ['crash at 2s'] });
    expect(await withBranch('a'.repeat(16))).toMatchObject({ run: 'differs' });
  });
});

describe('a challenge', () => {
  const solved = 'overrides: [config.patience=1s]';
  const grade = (run: Recording, assigned = PLAY) =>
    graderFor([scenarioOf(assigned)])(submissionText(run, 'Ana', { challenge: 'Wait' }));
  const UNFAIR = 'it changes more than the challenge allows';

  test.each([
    [solved, '[]', 'reached', []],
    ['overrides: [config.patience=5ms]', '[]', 'missed', []],
    ['overrides: [config.patience=2s]', '[]', 'missed', [UNFAIR]],
    ['overrides: [config.patience=1s, nodes=3]', '[]', 'missed', [UNFAIR]],
    ['overrides: [config.patience=1s, network.latency=1ms]', '[]', 'missed', [UNFAIR]],
    [`${solved}\nseed: '5'`, '[]', 'missed', [UNFAIR]],
    [solved, `[${CRASH}]`, 'missed', ['manual changes do not count']],
  ])('counts only with the controls that it frees (%j, %#)', async (more, moments, result, remarks) => {
    expect(await grade(record(PLAY, more, moments))).toMatchObject({ goal: { result }, remarks });
  });

  test.each([
    [PLAY.replace('[1ms, 5ms, 1s]', '[1ms, 1s]'), UNFAIR],
    [SCENARIO, 'there is no such challenge'],
  ])("is that of the teacher's scenario (%#)", async (assigned, remark) => {
    expect(await grade(record(PLAY, solved), assigned)).toMatchObject({
      goal: { result: 'missed' },
      remarks: expect.arrayContaining([remark]),
    });
  });
});

describe.each([
  ['this release', packageJson.version, { diverged: 'differs', unsolved: 'missed', unrepeated: 'reached', doubts: 0 }],
  [
    'an earlier release',
    '0.19.0',
    { diverged: 'earlier', unsolved: 'unconfirmed', unrepeated: 'unconfirmed', doubts: 1 },
  ],
])('in the work of %s', (_, engine, expected) => {
  const grade = graderFor([lesson, scenarioOf(PLAY)]);
  const withOtherRun = (run: Recording) => ({ ...run, engine, ended: { ...run.ended, fingerprint: 'a'.repeat(16) } });
  const play = (patience: string) => ({ ...record(PLAY, `overrides: [config.patience=${patience}]`), engine });
  const gradeChallenge = (run: Recording) => grade(submissionText(run, 'Ana', { challenge: 'Wait' }));

  test(`a run that does not recur is "${expected.diverged}"`, async () => {
    expect(await grade(workText(withOtherRun(lesson), 'Ana', {}))).toMatchObject({
      run: expected.diverged,
      check: 'ok',
    });
    expect(await grade(recordingText(withOtherRun(plain)))).toMatchObject({ status: expected.diverged });
  });

  test('a solved challenge whose run recurs is reached', async () => {
    expect(await gradeChallenge(play('1s'))).toMatchObject({ goal: { result: 'reached' }, check: 'ok', remarks: [] });
  });

  test(`a solved challenge whose run does not recur is ${expected.unrepeated}`, async () => {
    const row = await gradeChallenge(withOtherRun(play('1s')));
    expect(row).toMatchObject({ goal: { result: expected.unrepeated }, run: expected.diverged, check: 'ok' });
  });

  test(`a challenge that fails today is ${expected.unsolved}`, async () => {
    expect(await gradeChallenge(play('5ms'))).toMatchObject({ goal: { result: expected.unsolved }, check: 'ok' });
  });

  test(`a wrong typed answer gets ${expected.doubts} remarks that it is unconfirmed`, async () => {
    const homework = { ...HOMEWORK, engine };
    const answers = { ...solveByHand('s1'), 1: solveByHand('s2')[1] };
    const row = await graderFor([homework])(workText(homework, 'Ana', { seed: 's1', answers }));
    const remarks = Array(expected.doubts).fill(expect.stringContaining('question 2 is unconfirmed'));
    expect(row).toMatchObject({ answers: [{}, { grade: 'wrong' }, {}], check: 'ok', remarks });
  });

  test('a change by hand is caught', async () => {
    const text = workText({ ...lesson, engine }, 'Ana', {}).replace('name: Ana', 'name: Bob');
    expect(await grade(text)).toMatchObject({ check: 'edited' });
  });
});

test("the override `version` in an earlier release's submission is no change by the student", async () => {
  const run = { ...plain, engine: '0.19.0', overrides: ['version=0.19.0'] };
  const row = await graderFor([scenarioOf(SCENARIO)])(submissionText(run, 'Ana'));
  expect(row).toMatchObject({ run: 'unchanged', changes: [], check: 'ok' });
});

describe('a file that exceeds its budget gets a row, and the next one is graded', () => {
  const ownExercise = (scenario: string) => {
    const copy = { ...lesson, lesson: { exercise: { ...lesson.lesson?.exercise, scenario } } } as Recording;
    return workText(copy, 'Max', { tries: [claim('1s', true)] });
  };
  const running = (text: string) => submissionText(withScenario(plain, text), 'Max');
  const HEAD = 'system: greeters\nduration: 3000d\n';
  // The greeters have no named participants.
  const CHORD = HEAD.replace('greeters', 'chord');

  test.each([
    [
      'a recording that is endless',
      submissionText({ ...plain, ended: { ...plain.ended, event: 2e9 } }, 'Max'),
      '2,000 events',
    ],
    ['an exercise that is endless', ownExercise(HEAD), '2,000 events'],
    ['too many nodes', running(`${HEAD}nodes: 10000000`), '50 processes'],
    ['too many participants', running(`${CHORD}participants: { a: { role: peer, count: 9000000 } }`), '50 processes'],
    ['too many joins in a script', running(`${HEAD}script: [{ at: 9s, join: 1000 }]`), '50 processes'],
    ['churn that only adds processes', ownExercise(`${HEAD}churn: { joins: 1000/s }`), '50 processes'],
    ['a flood', ownExercise(`${HEAD}workload: [{ greet: { rate: 1000000/s } }]`), '200 pending events'],
  ])('%s', async (_, text, limit) => {
    const grade = graderFor([], { events: 2_000, processes: 50, pendingEvents: 200 });
    expect(await grade(text)).toMatchObject({ status: 'failed', student: 'Max', text: expect.stringContaining(limit) });
    expect(await grade(submissionText(plain, 'Ana'))).toMatchObject({ status: 'graded' });
  });
});

test.each([
  [submissionText(withScenario(plain, 'system: greeters\nduration: soon\n'), 'Ana'), /line 2, duration: found "soon"/],
  [submissionText(withScenario(plain, 'system: mine\nduration: 1s\n'), 'Ana'), /"mine".*--systems/],
  [submissionText(plain, 'Ana').replace('name: Ana', 'nam: Ana'), /^line \d+: invalid recording: sheet/],
  [submissionText(plain, 'Ana').slice(0, 200), /^the recording is incomplete/],
  [recordingText(plain).replace('1500ms', '2s'), /^the recording was changed/],
])('an error keeps its cause (%#)', async (text, cause) => {
  expect(await graderFor([])(text)).toMatchObject({ status: 'failed', text: expect.stringMatching(cause) });
});
