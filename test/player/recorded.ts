/** Recordings of small runs, and sessions that play them. */

import { createLesson } from '../../player/lesson/lesson.ts';
import type { LessonDetails } from '../../sim/recording/lesson/course.ts';
import type { StudentProgress } from '../../sim/recording/lesson/progress.ts';
import { type BookmarkText, type Cue, recordRun } from '../../sim/recording/recorder.ts';
import type { Recording, RunPosition } from '../../sim/recording/recording.ts';
import { loadText } from '../support/load-text.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { crashOf, GREETINGS, loaded, open } from './open.ts';

export const stopAt = (event: number, seconds: number, remark: BookmarkText): Cue => ({
  event,
  us: seconds * 1e6,
  remark,
});

export const crashAt = (event: number, seconds: number, name: string): Cue => ({
  event,
  us: seconds * 1e6,
  inject: crashOf(name),
  label: `crash ${name}`,
});

export function recordingOf(
  cues: readonly Cue[],
  until: RunPosition = { event: 24, us: 8e6 },
  text = GREETINGS,
): Recording {
  const { plan, scenario } = loaded(text);
  return recordRun(plan, diskWith({ scenario }).origin, cues, until, 'stopped');
}

/** @param text a scenario other than the recorded one makes the run differ. */
export function replaying(recording: Recording, text = recording.scenario.text) {
  const disk = diskWith({
    scenario: loaded(text).scenario,
    replay: { file: 'a.recording', recording, lesson: null },
  });
  return { disk, ...open(text, { recordings: disk, plan: loadPlan(recording, text) }) };
}

export function loadPlan({ overrides, scenario }: Recording, text = scenario.text) {
  return (overrides.length === 0 ? loaded(text) : loadText(text, { overrides })).plan;
}

export function learning(recorded: Recording, details: LessonDetails = {}, work?: StudentProgress) {
  const recording = { ...recorded, lesson: details };
  const replay = { file: 'a.recording', recording, lesson: createLesson(recording, 'Greetings'), work };
  const { text } = recording.scenario;
  const opened = open(text, { recordings: diskWith({ scenario: loaded(text).scenario, replay }) });
  opened.wait(100);
  return opened;
}
