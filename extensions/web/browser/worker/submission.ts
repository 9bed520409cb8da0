/** Describes a student's submission that was opened. */
import type { ReplayedFile } from '../../../../player/session/recording-session.ts';
import { NO_PROGRESS } from '../../../../sim/recording/lesson/progress.ts';
import { studentEntries, submittedBranch } from '../../../../sim/recording/lesson/submission.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { scoreAnswers, summarizeWork } from '../../../grading/grade-answers.ts';

/** Null for a recording that is not a submission. */
export function toSubmissionView({ recording, lesson }: ReplayedFile) {
  if (recording.sheet === undefined) return null;
  const { name, notes, challenge = null, work = NO_PROGRESS } = recording.sheet;
  const branch = submittedBranch(recording);
  const { answers, tries } = summarizeWork(lesson === null ? [] : [{ lesson, work }, ...lesson.otherParts]);
  return {
    name,
    notes,
    challenge,
    score: scoreAnswers(answers),
    answers: answers.map(({ grade, chosen, question, instance }) => ({
      grade,
      chosen,
      ask: question,
      values: instance?.values,
    })),
    tries: tries ?? 0,
    changes: studentEntries(recording).flatMap((entry) =>
      entry.kind === 'injection' ? { label: entry.label, us: entry.us } : [],
    ),
    /** The text of a recording. */
    branch: branch && recordingText(branch),
  };
}

export type SubmissionView = NonNullable<ReturnType<typeof toSubmissionView>>;
