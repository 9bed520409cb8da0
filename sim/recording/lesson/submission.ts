/**
 * A submission is a recording with the key `sheet`: a student's name, notes and progress. None of
 * it is trusted; `extensions/grading/grade-submission.ts` verifies it.
 */
import { z } from 'zod';
import {
  bookmarksOf,
  MAX_NAME_LENGTH,
  MAX_NOTES_LENGTH,
  type RecordedEntry,
  type Recording,
  type SubmissionDetails,
  type SubmittedPart,
} from '../recording.ts';
import { NO_PROGRESS, type StudentProgress, zProgress } from './progress.ts';
import { isGraded } from './question.ts';

/** Without the branch, which `sim/recording/schema.ts` adds. */
export const zSubmission = z.strictObject({
  name: z.string().min(1).max(MAX_NAME_LENGTH),
  notes: z.string().max(MAX_NOTES_LENGTH).default(''),
  challenge: z.string().optional(),
  work: zProgress.optional(),
  parts: z.array(z.strictObject({ work: zProgress, recording: z.string() })).optional(),
});

/**
 * Whether there is something to answer or to solve. Other bookmarks are notes, and may be a
 * student's.
 */
export function hasTasks(recording: Recording): boolean {
  const { lesson, sheet } = recording;
  return lesson?.exercise !== undefined || sheet?.parts !== undefined || bookmarksOf(recording).some(isGraded);
}

/** @param changed a recording of the student's own branch of the opened recording. */
export function withSubmission(
  opened: Recording,
  changed: Recording | null,
  details: SubmissionDetails,
  progress: StudentProgress,
  otherParts: readonly SubmittedPart[] = [],
): Recording {
  const parts = otherParts.map(({ work, recording }) => ({ work, recording }));
  // Grading knows one run.
  if (!hasTasks(opened) && parts.length === 0) return { ...(changed ?? opened), lecture: undefined, sheet: details };
  const stops = bookmarksOf(opened).map(({ title }) => title);
  const isStop = (entry: RecordedEntry) => entry.kind === 'bookmark' && stops.includes(entry.title);
  const branch =
    changed === null
      ? opened.sheet?.branch
      : { ended: changed.ended, moments: changed.moments.filter((entry) => !isStop(entry)), trail: changed.trail };
  const sheet = { ...details, work: progress, ...(parts.length > 0 && { parts }), ...(branch && { branch }) };
  return { ...opened, lecture: undefined, sheet };
}

/** The progress that a lesson opens with: a submission shows the student's, not the user's own. */
export function openingProgress({ sheet }: Recording, own: StudentProgress): StudentProgress {
  return sheet === undefined ? own : (sheet.work ?? NO_PROGRESS);
}

/** The submitted branch as a recording of its own; null without one. */
export function submittedBranch({ sheet, lesson: _, ...recording }: Recording): Recording | null {
  if (sheet?.branch === undefined) return null;
  return { ...recording, ...sheet.branch, sheet: { name: sheet.name, notes: sheet.notes } };
}

/** The changes and bookmarks that the student made. Those of a lesson are the teacher's. */
export function studentEntries(recording: Recording): readonly RecordedEntry[] {
  const { sheet, moments } = recording;
  if (!hasTasks(recording)) return moments;
  const isGiven = ({ kind, fingerprint }: RecordedEntry) =>
    kind === 'injection' && moments.some((given) => given.fingerprint === fingerprint);
  return sheet?.branch?.moments.filter((entry) => !isGiven(entry)) ?? [];
}
