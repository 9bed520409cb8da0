/** The other parts of a lesson, with the progress in them. */

import { type LoadedPart, loadOtherParts } from '../../loader/lesson-parts.ts';
import { loadRecording } from '../../loader/read-recording.ts';
import { type LoadedRecording, loadPlayableRecording } from '../../loader/recording.ts';
import { createLesson, type Lesson, type LessonPart } from '../../player/lesson/lesson.ts';
import type { SubmittedPart } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';
import type { Shell } from '../shell/shell.ts';
import { loadProgress } from './progress.ts';

export async function loadWholeLesson(recorded: LoadedRecording, shell: Shell): Promise<Lesson> {
  const submitted = recorded.recording.sheet?.parts;
  const otherParts =
    submitted === undefined
      ? (await loadOtherParts(recorded, shell)).map((part) => withOwnProgress(part, shell))
      : await Promise.all(submitted.map((part) => loadSubmittedPart(part, recorded, shell)));
  return { ...toLesson(recorded), otherParts };
}

const toLesson = ({ recording, scenario, plan }: LoadedRecording) =>
  createLesson(recording, scenario.title, plan.system);

function withOwnProgress(part: LoadedPart, { env }: Shell): LessonPart {
  const lesson = toLesson(part);
  const recording = recordingText(part.recording);
  return { name: part.name, lesson, recording, work: loadProgress(lesson, env) };
}

async function loadSubmittedPart(
  part: SubmittedPart,
  { file, recording: { sheet } }: LoadedRecording,
  shell: Shell,
): Promise<LessonPart> {
  const read = loadRecording(`${file} (another part of its lesson)`, shell.env, {}, Buffer.from(part.recording));
  // With `sheet`, it is trusted as little as the submission.
  const loaded = await loadPlayableRecording(file, shell, { ...read, sheet });
  return { ...part, name: null, lesson: toLesson(loaded) };
}
