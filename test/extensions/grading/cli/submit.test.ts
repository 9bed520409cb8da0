import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveProgress } from '../../../../cli/lesson/progress.ts';
import { createLesson } from '../../../../player/lesson/lesson.ts';
import { NO_PROGRESS } from '../../../../sim/recording/lesson/progress.ts';
import { readRecording } from '../../../../sim/recording/read.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { CRASH, claim, draft, LESSON_DRAFTS, PLAY, SCENARIO } from '../../../support/cli/small-course.ts';
import { plainDraft, recordDraft } from '../../../support/sim/drafts.ts';
import { compareTranscript, sim, withShell } from '../../support/shell.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
const lesson = recordDraft(LESSON_DRAFTS.second);
writeFiles(folder, {
  'second.recording': recordingText(lesson),
  'play.recording': recordingText(recordDraft(plainDraft(PLAY))),
  'playful.recording': recordingText(recordDraft(draft('title: Playful', undefined, PLAY))),
  'crash.recording': recordingText(recordDraft(plainDraft(SCENARIO, '', `[${CRASH}]`))),
});
const submissionIn = (name: string) => readRecording(readFileSync(join(folder, `${name}.recording`)), name).sheet;

test('a student submits work, a challenge and a branch', async () => {
  const work = { ...NO_PROGRESS, answers: { 0: ['Enough'] }, tries: [claim('1ms', false), claim('5ms', false)] };
  await withShell((shell) => saveProgress(createLesson(lesson, ''), work, shell), { env });
  await compareTranscript(`${import.meta.dirname}/testdata/submit.txt`, { env });
  expect(submissionIn('ana')).toEqual({ name: 'Ana', notes: 'It was hard.', work });
  expect(submissionIn('challenge')).toMatchObject({ challenge: 'Wait' });
  expect(submissionIn('branch')?.branch?.moments).toMatchObject([{ label: 'crash' }]);
  expect((await sim(['replay', 'ana.recording', '--quiet'], { env })).out).toContain('Ana. It was hard.');
});

test.each([
  [80, 10_000, ''],
  [81, 0, '--submit: expected --name with your name, of at most 80 characters\n'],
  [1, 10_001, '--notes: expected at most 10000 characters\n'],
])('a name of %i and notes of %i characters', async (name, notes, err) => {
  const texts = ['--name', 'n'.repeat(name), '--notes', 'n'.repeat(notes)];
  const args = ['replay', 'play.recording', '--submit', 'long.recording', '--force', ...texts];
  expect((await sim(args, { env })).err).toBe(err);
});
