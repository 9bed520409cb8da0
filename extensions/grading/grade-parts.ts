/** Grades each part of a submitted lesson against the teacher's file of that part. Most lessons have one part. */

import { createLesson, type Lesson } from '../../player/lesson/lesson.ts';
import { partNumber } from '../../player/lesson/part-order.ts';
import { errorText } from '../../sim/contract/contract-violation.ts';
import { NO_PROGRESS, type StudentProgress } from '../../sim/recording/lesson/progress.ts';
import { hasTasks } from '../../sim/recording/lesson/submission.ts';
import { readRecording } from '../../sim/recording/read.ts';
import type { Recording, Submission } from '../../sim/recording/recording.ts';
import { type Assignments, describeRun, findAssignedLesson, findMissingParts, titleOf } from './assignments.ts';
import { compareLessons, type GradedAnswer, gradeAnswers } from './grade-answers.ts';
import { type GoalGrade, gradeExercise } from './grade-goal.ts';
import { type Grader, type LoadedRun, loadRun, migrateLesson } from './grader.ts';

export interface GradedPart {
  /** The teacher's, or else the submitted copy. */
  readonly lesson: Lesson;
  readonly release: string | undefined;
  readonly answers: readonly GradedAnswer[];
  readonly goal: GoalGrade | null;
  /** How the submitted part differs from the teacher's; null if the teacher has no such part. */
  readonly differences: readonly string[] | null;
}

/** In order. If a submission of several parts lacks one of the teacher's, that one is unanswered. */
export async function gradeParts(
  recorded: LoadedRun,
  { work = NO_PROGRESS, parts, name }: Submission,
  assignments: Assignments,
  grader: Grader,
): Promise<readonly GradedPart[]> {
  const others = (parts ?? []).map((part) => ({ recording: readPart(part.recording), work: part.work }));
  const given = [recorded, ...others].map(({ recording }) => recording);
  const missing = parts === undefined ? [] : findMissingParts(given, assignments);
  // The parts share their title, by which one could be taken for another.
  const assignedFor = ({ recording }: LoadedRun): Assignments => ({
    ...assignments,
    lessons: assignments.lessons.filter(({ lesson }) => parts === undefined || lesson?.part === recording.lesson?.part),
  });
  const graded = [await gradePart(recorded, work, assignedFor(recorded), grader)];
  for (const other of [...others, ...missing.map((recording) => ({ recording, work: NO_PROGRESS }))]) {
    // With `sheet`, it is trusted as little as the submission.
    const loaded = await loadRun({ ...other.recording, sheet: { name, notes: '' } }, grader);
    graded.push(await gradePart(loaded, other.work, assignedFor(loaded), grader));
  }
  return graded.sort((a, b) => partNumber(a.lesson.details) - partNumber(b.lesson.details));
}

function readPart(text: string): Recording {
  try {
    return readRecording(new TextEncoder().encode(text), 'another part of its lesson');
  } catch (error) {
    // The line of a `RecordingError` would be taken for one of the submission.
    throw new Error(errorText(error));
  }
}

async function gradePart(
  recorded: LoadedRun,
  work: StudentProgress,
  assignments: Assignments,
  grader: Grader,
): Promise<GradedPart> {
  const { system } = recorded.plan;
  const recording = migrateLesson(recorded.recording, system);
  const original = findAssignedLesson(recording, assignments);
  const assigned = original === undefined ? recording : migrateLesson(original, system);
  const isSameRun = describeRun(assigned) === describeRun(recording);
  const { plan } = isSameRun ? recorded : await loadRun(assigned, grader);
  const lesson = createLesson(assigned, titleOf(assigned), plan.system);
  const differences = [...compareLessons(lesson, createLesson(recording, '')), ...(isSameRun ? [] : ['scenario'])];
  // A part with nothing to answer is none of the teacher's assignments.
  const isUnknown = original === undefined && hasTasks({ ...recording, sheet: undefined });
  return {
    lesson,
    release: original?.archived?.release,
    answers: gradeAnswers(lesson, work),
    goal: lesson.exercise && gradeExercise(lesson.exercise, work.tries, plan.system, grader),
    differences: isUnknown ? null : differences,
  };
}

/** The goal of a lesson is reached only if that of each exercise is. The first open one stands for all. */
export function combineGoals(goals: readonly GoalGrade[]): GoalGrade | null {
  const decisive = goals.find(({ result }) => result !== 'reached') ?? goals.at(-1);
  return decisive === undefined ? null : { ...decisive, falseClaims: goals.flatMap(({ falseClaims }) => falseClaims) };
}
