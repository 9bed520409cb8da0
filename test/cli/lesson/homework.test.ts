import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { saveProgress } from '../../../cli/lesson/progress.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { createLesson } from '../../../sim/lesson/lesson.ts';
import { NO_PROGRESS, type StudentProgress } from '../../../sim/lesson/progress.ts';
import type { Recording, Submission } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../../support/cli/outside.ts';
import { draft, PLAY, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript } from '../transcript.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
const CRASH = JSON.stringify({
  kind: 'crash',
  who: [{ kind: 'name', name: 'greeter-1' }],
  restartAfterUs: null,
  guard: false,
});
const BY_HAND = `  - { inject: crash greeter-1, action: '${CRASH}', at: 2s }
  - { bookmark: Gone, at: 3s, note: It is down. }
  - { bookmark: Still gone, at: 3500ms }
`;
const run = (scenario: string, more = '', moments = '  []\n') =>
  draft('{}', moments, scenario).replace('lesson:\n  {}\n', more);
const edits = (...all: readonly string[]) => `overrides: ${JSON.stringify(all)}\n`;

const read = await writeCourse(folder, {
  'runs/plain': run(SCENARIO),
  'runs/by-hand': run(SCENARIO, '', BY_HAND),
  'runs/edited': run(SCENARIO, `seed: '5'\n${edits('nodes=3', `version=${packageJson.version}`)}`),
  'runs/longer': run(SCENARIO.replace('4s', '5s')),
  'runs/untitled': run(SCENARIO.replace('title: Patience\n', '')),
  'runs/solved': run(PLAY, edits('config.patience=1s', `version=${packageJson.version}`)),
  'runs/missed': run(PLAY, edits('config.patience=5ms')),
  'runs/between': run(PLAY, edits('config.patience=2s')),
  'runs/crowd': run(PLAY, edits('config.patience=1s', 'nodes=3')),
  'runs/seeded': run(PLAY, `seed: '5'\n${edits('config.patience=1s')}`),
  'runs/faster': run(PLAY, edits('config.patience=1s', 'network.latency=1ms')),
  'runs/helped': run(PLAY, edits('config.patience=1s'), BY_HAND),
  'runs/renamed': draft(
    'title: Waiting',
    '  - { bookmark: Other, at: 1s, ask: Which?, choices: { peers: [greeter-0, greeter-1], right: greeter-1 } }\n',
    SCENARIO.replace('4s', '5s'),
  ),
});
const [first, second] = ['first', 'second'].map((name) => read(`lessons/${name}`));
const lesson = createLesson(second, '');

const sheet = (of: Recording, name: string, more: Partial<Submission> = {}) =>
  recordingText({ ...of, sheet: { name, notes: '', ...more } });
const worked = (of: Recording, name: string, work: Partial<StudentProgress>, notes = '') =>
  sheet(of, name, { work: { ...NO_PROGRESS, ...work }, notes });
const claim = (patience: string, passed: boolean) => ({
  values: { 'config.patience': patience, nodes: 2 },
  runs: [{ seed: 1, passed, finding: '', messages: 0 }],
});
const link = (run: object) =>
  `See https://course.example/run.html#${deflateRawSync(JSON.stringify(run)).toString('base64url').replace(/.{70}/g, '$&\n')}`;
const ofRuns = (to: string, names: readonly string[], more: Partial<Submission> = {}) =>
  Object.fromEntries(names.map((name) => [`${to}/${name}.recording`, sheet(read(`runs/${name}`), name, more)]));
const plain = read('runs/plain');
const withText = (of: Recording, text: string) => ({ ...of, scenario: { ...of.scenario, text } });
const withOtherExercise = {
  ...second,
  lesson: { ...second.lesson, exercise: { ...lesson.exercise, seeds: [2] } },
} as Recording;

writeFiles(folder, {
  'class/a.recording': worked(
    second,
    'Zoe',
    { answers: { 0: ['Too short'] }, tries: [claim('5ms', false), claim('1s', true), claim('1ms', true)] },
    ' Two\nlines ',
  ),
  'class/b.txt': link({
    recording: worked(second, 'Twenty letters fit in', {
      answers: { 0: ['Enough', 'Too short'] },
      tries: [claim('5ms', false)],
    }),
  }),
  'class/c.recording': worked(
    second,
    'Twenty letters fit i',
    { answers: { 0: ['Enough'] }, tries: [claim('9s', true), claim('5ms', true)] },
    'word '.repeat(61),
  ),
  'class/d.recording': worked(first, 'Edits', {}).replace('Edits', 'Edited'),
  'class/e.recording': worked(withOtherExercise, 'Other seeds', { tries: [claim('5ms', true)] }),
  'class/f.recording': worked(read('runs/renamed'), 'Other stops', {}),
  'class/g.url': link({ recording: null }),
  'class/h.md': link({ recording: recordingText(read('runs/by-hand')) }),
  'class/i.txt': 'No link.',
  'notes/a.recording': recordingText(read('runs/by-hand')),
  'notes/b.txt': link({ recording: null }),
  'links/a.txt': link({ recording: recordingText(plain) }),
  'unknown/a.recording': worked(first, 'Ana', {}),
  'forged/a.recording': worked(first, 'Edits', {}).replace('Edits', 'Edited'),
  ...ofRuns('own', ['plain', 'by-hand', 'edited', 'longer', 'untitled']),
  'own/differs.recording': sheet(withText(plain, SCENARIO.replace('1500ms', '2s')), 'differs'),
  ...ofRuns('play', ['solved', 'missed', 'between', 'crowd', 'seeded', 'faster', 'helped'], { challenge: 'Wait' }),
  'play/none.recording': sheet(read('runs/solved'), 'none', { challenge: 'Win' }),
  ...ofRuns('same', ['edited']),
  'teacher/patience.yaml': SCENARIO,
  'teacher/broken.recording': '',
  'teacher/a student.recording': recordingText(read('runs/longer')),
  'play.yaml': PLAY,
  'old.recording': recordingText({ ...withText(plain, 'system: greeters\nduration: soon\n'), engine: '0.0.1' }),
  'new.recording': recordingText(withText(plain, 'system: greeters\nduration: soon\n')),
  'changed.recording': recordingText(withText(plain, SCENARIO.replace('1500ms', '2s'))),
  'touched.recording': recordingText(plain).replace('1500ms', '2s'),
  'stranger.recording': draft(
    'title: A',
    '  - { bookmark: One, at: 1s }\n  - { bookmark: Two, at: 2s, look: greeter-7 }\n',
  ),
});

test('a teacher marks folders', () => compareTranscript(`${import.meta.dirname}/testdata/homework.txt`, { env }));

test('marks that need a look are in colour', async () => {
  const text = await answerTo('replay own --against teacher', { env, isTerminal: true });
  expect(text.match(/<bad>.*?<\/>/g)).toEqual([
    '<bad>differs</>',
    expect.stringMatching(/^<bad> {4}! the run differs/),
  ]);
  expect(await answerTo('replay forged --against lessons', { env, isTerminal: true })).toMatchInlineSnapshot(`
    "<heading>Waiting, part 1</>
      <dim>student</>  <dim>answers</>  <dim>right</>  <dim>run</>        <dim>sheet</>
      Edited   -        0/1    unchanged  <bad>edited</>

      Edited <dim>(a.recording)</>
    <bad>    ! its digest does not match its content</>

    <dim>1 right at the first try, 2 at the second, x wrong, - no answer</>
    [exit 2]"
  `);
});

test('a student hands in', async () => {
  const work = { ...NO_PROGRESS, answers: { 0: ['Enough'] }, tries: [claim('1ms', false), claim('5ms', false)] };
  await withShell((shell) => saveProgress(lesson, work, shell), { env });
  await compareTranscript(`${import.meta.dirname}/testdata/hand-in.txt`, { env });
});

test.each([
  [80, 10_000, ''],
  [81, 0, '--hand-in: expected --name with your name, of at most 80 characters\n'],
  [1, 10_001, '--notes: expected at most 10000 characters\n'],
])('a name of %i and notes of %i characters', async (name, notes, err) => {
  const texts = ['--name', 'n'.repeat(name), '--notes', 'n'.repeat(notes)];
  const args = ['replay', 'runs/plain.recording', '--hand-in', 'long.recording', '--force', ...texts];
  expect((await sim(args, { env })).err).toBe(err);
});
