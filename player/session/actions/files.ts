/** The actions that write files, and the session's reaction to recording events. */

import { branchScenario } from '../../recording/branch-scenario.ts';
import { END_OF_RECORDING } from '../../recording/guide.ts';
import { type Timeline, timelineText } from '../../timeline/timeline.ts';
import { type ActionOfKind, type Refusal, refuseExistingFile, toRefusal } from '../action.ts';
import { publishChange, type SessionContext } from '../context.ts';
import type { Feedback } from '../feedback.ts';
import type { LessonController } from '../lesson-controller.ts';
import type { RecordingEvent } from '../recording-session.ts';

export function saveScenario(context: SessionContext, { path, mayReplace }: ActionOfKind<'save'>): Refusal | null {
  const { player, feedback } = context;
  const { scenario, edits, save } = context.options;
  if (save === undefined) return { why: 'saving is not possible here' };
  try {
    const text = branchScenario(scenario.text, player.timeline, edits);
    if (!save(path, text, mayReplace)) return refuseExistingFile(path);
  } catch (error) {
    return toRefusal(error);
  }
  feedback.notify(`Saved as ${path}${context.bookmarks.length > 0 ? ', without bookmarks' : ''}.`, 'good');
  return null;
}

export function record(context: SessionContext, { path, mayReplace }: ActionOfKind<'record'>): Refusal | null {
  const { recordings, player, feedback } = context;
  if (recordings === null) return { why: 'recording is not possible here' };
  const refusal = recordings.record(path, mayReplace);
  if (refusal !== null) return refusal;
  const what = recordings.keepsBranches ? 'all branches' : timelineText(player.timeline);
  feedback.notify(`Recording ${what} into ${path}.`, 'good');
  return null;
}

/** Call this after the recording has lost a branch, while the user can still return to it. */
export function warnOfOmitted({ recordings, feedback }: SessionContext): void {
  const omitted = recordings?.omitted ?? [];
  if (omitted.length > 0) feedback.notify(describeOmitted(omitted), 'warn');
}

export function describeOmitted(omitted: readonly Timeline[]): string {
  return `Only the run on the screen is recorded, without ${omitted.map(({ name }) => name).join(', ')}.`;
}

export function onRecordingEvent(context: SessionContext, lesson: LessonController, event: RecordingEvent): void {
  const { driver, player, feedback } = context;
  switch (event.kind) {
    case 'not written':
      feedback.notify(`Not recorded: ${event.why}`, 'bad');
      break;
    case 'agreed': {
      const isAuthorsRun = context.recordings?.files.replay?.recording.earlier === undefined;
      // A student or a class is told only if the run diverges.
      const isPlainReplay = lesson.progress === null && context.recordings?.lecture === null;
      if (isAuthorsRun && isPlainReplay) reportAgreement(feedback, event.checks);
      break;
    }
    case 'diverged':
      lesson.detach();
      driver.halt();
      if (player.timeline === event.timeline) driver.seekEvent(event.event);
      driver.pauseIfPlaying();
      feedback.alert = { kind: 'divergence', lines: event.lines };
  }
  publishChange(context);
}

/** Appends to the current notice, which the user may not have read yet. */
function reportAgreement(feedback: Feedback, checks: number): void {
  const current = feedback.notice?.text;
  const all = `all ${checks} fingerprints agree`;
  const replaces = current === undefined || current === END_OF_RECORDING;
  feedback.notify(replaces ? `This is the recorded run: ${all}.` : `${current} ✓ ${all}`, 'good');
}
