/** The run on the screen at this moment. Links, HTML files and submissions all store this value. */
import { readOtherParts } from '../../../../player/lesson/lesson.ts';
import type { RunData } from '../../../../player/recording/run-data.ts';
import type { Session } from '../../../../player/session/session.ts';
import { readMoment } from '../../../../player/time-travel/player.ts';
import { bookmarksOn } from '../../../../player/timeline/bookmarks.ts';
import { TRUNK } from '../../../../player/timeline/timeline.ts';
import { NO_PROGRESS } from '../../../../sim/recording/lesson/progress.ts';
import { withSubmission } from '../../../../sim/recording/lesson/submission.ts';
import type { SubmissionDetails } from '../../../../sim/recording/recording.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { saveAllBranches } from './downloads.ts';
import { requireSession, type WorkerState } from './state.ts';

interface CaptureRequest {
  /** Makes it a submission. */
  readonly sheet?: SubmissionDetails | undefined;
}

/** The same as `captureRun` for a file, which saves the user's work. A lecture in a file opens at its start. */
export function captureFile({ sheet }: CaptureRequest, state: WorkerState): Partial<RunData> {
  const { session, recordings } = requireSession(state);
  const { view, lesson } = session.getSnapshot();
  const hasBookmarks = view.timelines.some(({ bookmarks }) => bookmarks.length > 0);
  if (sheet === undefined && lesson === null && (recordings.lecture !== null || hasBookmarks)) {
    return { event: null, fingerprint: null, recording: saveAllBranches(state) };
  }
  if (sheet === undefined && lesson === null && session.player.timelines.length > 1)
    return { ...locate(session), recording: saveAllBranches(state) };
  const run = captureRun({ sheet }, state);
  if (sheet !== undefined) state.savedWork?.update('submission');
  // The file of a lesson has nothing of the student's.
  else if (lesson === null) state.savedWork?.update('this branch');
  return run;
}

function locate({ player }: Session): Pick<RunData, 'event' | 'after' | 'fingerprint'> {
  const { event, ...after } = readMoment(player);
  return { event, after, fingerprint: player.simulation.fingerprint };
}

/** @returns what differs from the run that was opened. */
export function captureRun({ sheet }: CaptureRequest, state: WorkerState): Partial<RunData> {
  const { session, recordings } = requireSession(state);
  const { timeline } = session.player;
  const { view, lesson } = session.getSnapshot();
  const given = bookmarksOn(timeline, recordings.bookmarks);
  const isEdited = given.length !== view.bookmarks.length || given.some((each) => !view.bookmarks.includes(each));
  const { event, timeUs } = readMoment(session.player);
  const opened = recordings.files.replay?.recording;
  // A replay pauses at the end of its recording, also on its way to a later moment.
  const isPastEnd = !lesson && opened && (event > opened.ended.event || timeUs > opened.ended.us);
  const isChanged = isEdited || isPastEnd || timeline !== (recordings.timeline ?? TRUNK);
  // A lesson opens at one of its steps.
  const moment = lesson ? { event: null, fingerprint: null } : locate(session);
  if (sheet !== undefined) {
    const branch = isChanged ? recordings.recordingSoFar() : null;
    const progress = lesson?.state.work ?? NO_PROGRESS;
    const parts = lesson === null ? [] : readOtherParts(lesson.lesson, lesson.state);
    const submission = withSubmission(opened ?? branch ?? recordings.recordingSoFar(), branch, sheet, progress, parts);
    // The submission has the other parts in it.
    return { ...moment, recording: recordingText(submission), parts: undefined };
  }
  // Only a lecture has the other branches: one that is open, or a run with bookmarks or with another scenario.
  const isLecture = recordings.lecture !== null || view.bookmarks.length > 0 || timeline.edited !== undefined;
  if (lesson !== null || (timeline === TRUNK && !isChanged && !isLecture)) return moment;
  return { ...moment, recording: recordingText(isLecture ? recordings.lectureSoFar() : recordings.recordingSoFar()) };
}
