/** The part of handing in that runs in the worker: it makes a sheet, and says what an opened one has in it. */
import type { ReplayedFile } from '../../session/recording/recording-session.ts';
import type { Session } from '../../session/session.ts';
import { gradeAnswers } from '../../sim/lesson/grade-answers.ts';
import { NO_PROGRESS } from '../../sim/lesson/progress.ts';
import { studentEntries, submittedBranch, withSubmission } from '../../sim/lesson/submission.ts';
import type { Recording, SubmissionDetails } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';

/** It has the branch on the screen. */
export function createSubmission(session: Session, cover: SubmissionDetails): Recording {
  const { recordings, player } = session;
  if (recordings === null) throw new RangeError('the session makes no recordings');
  const opened = recordings.files.replay?.recording;
  if (opened === undefined) return { ...recordings.recordingSoFar(), sheet: cover };
  const changed = player.timeline === recordings.timeline ? null : recordings.recordingSoFar();
  return withSubmission(opened, changed, cover, session.getSnapshot().lesson?.state.work ?? NO_PROGRESS);
}

/** Null for a recording without a sheet. */
export function toSubmissionView({ recording, lesson }: ReplayedFile) {
  if (recording.sheet === undefined) return null;
  const { name, notes, challenge = null, work = NO_PROGRESS } = recording.sheet;
  const branch = submittedBranch(recording);
  return {
    name,
    notes,
    challenge,
    answers:
      lesson === null
        ? []
        : gradeAnswers(lesson, work).map((answer) => ({ ...answer, ask: lesson.stops[answer.stop].ask ?? '' })),
    tries: work.tries.length,
    changes: studentEntries(recording).flatMap((moment) =>
      moment.kind === 'injection' ? { label: moment.label, us: moment.us } : [],
    ),
    /** The text of a recording. */
    branch: branch && recordingText(branch),
  };
}

export type SubmissionView = NonNullable<ReturnType<typeof toSubmissionView>>;
