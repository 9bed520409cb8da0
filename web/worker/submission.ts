/** The part of handing in that runs in the worker: it makes a sheet, and says what an opened one has in it. */
import type { Replayed } from '../../session/recording/recording-session.ts';
import type { Session } from '../../session/session.ts';
import { markedAnswers } from '../../sim/recording/marks.ts';
import type { Cover, Recording } from '../../sim/recording/recording.ts';
import { branchOf, ownMoments, withSheet } from '../../sim/recording/sheet.ts';
import { NO_WORK } from '../../sim/recording/work.ts';
import { recordingText } from '../../sim/recording/write.ts';

/** It has the branch on the screen. */
export function createSubmission(session: Session, cover: Cover): Recording {
  const { recordings, player } = session;
  if (recordings === null) throw new RangeError('the session makes no recordings');
  const opened = recordings.files.replay?.recording;
  if (opened === undefined) return { ...recordings.recordingSoFar(), sheet: cover };
  const changed = player.line === recordings.line ? null : recordings.recordingSoFar();
  return withSheet(opened, changed, cover, session.getSnapshot().lesson?.state.work ?? NO_WORK);
}

/** Null for a recording without a sheet. */
export function toSubmissionView({ recording, lesson }: Replayed) {
  if (recording.sheet === undefined) return null;
  const { name, notes, challenge = null, work = NO_WORK } = recording.sheet;
  const branch = branchOf(recording);
  return {
    name,
    notes,
    challenge,
    answers:
      lesson === null
        ? []
        : markedAnswers(lesson, work).map((answer) => ({ ...answer, ask: lesson.stops[answer.stop].ask ?? '' })),
    tries: work.tries.length,
    changes: ownMoments(recording).flatMap((moment) =>
      moment.kind === 'injection' ? { label: moment.label, us: moment.us } : [],
    ),
    /** The text of a recording. */
    branch: branch && recordingText(branch),
  };
}

export type SubmissionView = NonNullable<ReturnType<typeof toSubmissionView>>;
