/** Adds the other parts to a lesson that has several. */

import { createLesson, type Lesson, type LessonPart } from '../../../../player/lesson/lesson.ts';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { loadStoredScenario } from '../../../../sim/migrations/stored-scenario.ts';
import { parseProgress } from '../../../../sim/recording/lesson/progress.ts';
import { readRecording } from '../../../../sim/recording/read.ts';
import type { Recording } from '../../../../sim/recording/recording.ts';
import { formatProblems } from '../../../../sim/scenario/load.ts';
import type { LoadedRun } from './load.ts';
import type { Systems } from './state.ts';

/** @param progress the user's, in all lessons. */
export function withOtherParts(loaded: LoadedRun, run: RunData, progress: unknown, systems: Systems): LoadedRun {
  const { replay } = loaded;
  if (replay?.lesson == null) return loaded;
  const otherParts = listOtherParts(replay.recording, run, progress, systems);
  return { ...loaded, replay: { ...replay, lesson: { ...replay.lesson, otherParts } } };
}

function listOtherParts(
  { sheet }: Recording,
  run: RunData,
  progress: unknown,
  systems: Systems,
): readonly LessonPart[] {
  if (sheet !== undefined)
    return (sheet.parts ?? []).map((part) => ({ ...part, name: null, lesson: loadPart(part.recording, systems) }));
  const { parts = [] } = run;
  const others = parts.filter(({ recording }) => recording !== run.recording);
  if (others.length === parts.length) return [];
  return others.map((part) => {
    const lesson = loadPart(part.recording, systems);
    return { ...part, lesson, work: parseProgress(progress, lesson.id) };
  });
}

function loadPart(text: string, systems: Systems): Lesson {
  const recording = readRecording(new TextEncoder().encode(text), 'another part of this lesson');
  const { stored, loaded } = loadStoredScenario(recording, { file: recording.scenario.file, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, stored.scenario.text));
  return createLesson(stored, loaded.scenario.title, loaded.plan.system);
}
