/** Grades one submission: its answers, its goal, its run, and whether it can be trusted. */
import { formatDuration } from '../base/time.ts';
import type { Recording, Submission } from '../recording/recording.ts';
import { Replay } from '../recording/replay.ts';
import { type Assignments, findAssignedLesson, findAssignedScenario, titleOf } from './assignments.ts';
import { compareLessons, type GradedAnswer, gradeAnswers } from './grade-answers.ts';
import { type AttemptCache, type GoalGrade, gradeChallenge, gradeExercise } from './grade-goal.ts';
import { type GradingHost, type LoadedRun, runInSlices } from './grading-host.ts';
import { createLesson } from './lesson.ts';
import { NO_PROGRESS } from './progress.ts';
import { hasTasks, studentEntries, submittedBranch } from './submission.ts';

export interface SubmittedFile {
  readonly recording: Recording;
  /** Its digest does not match. Only submissions are still read in that case. */
  readonly isEdited: boolean;
}

export interface GradedSubmission {
  readonly submission: Submission;
  /** The title of the lesson, challenge or scenario. */
  readonly task: string;
  readonly answers: readonly GradedAnswer[];
  /** Null if the task has none. */
  readonly goal: GoalGrade | null;
  /**
   * `own`: the scenario is not the teacher's. `differs`: the replay diverges from the recording.
   */
  readonly run: 'unchanged' | 'changed' | 'own' | 'differs';
  readonly changes: readonly string[];
  /** The student's bookmarks. */
  readonly bookmarks: readonly string[];
  /**
   * `other task`: the task is not the teacher's. `not compared`: no assignment is known to compare
   * it with.
   */
  readonly check: 'ok' | 'edited' | 'other task' | 'not compared';
  readonly remarks: readonly string[];
}

export interface Grader {
  readonly assignments: Assignments;
  readonly cache: AttemptCache;
  readonly host: GradingHost;
}

interface GradedTask extends Pick<GradedSubmission, 'task' | 'answers' | 'goal'> {
  /** How the submitted task differs from the teacher's; null if the teacher has no such task. */
  readonly differences: readonly string[] | null;
  /** The student's seed and overrides. */
  readonly edits: readonly string[];
}

export async function gradeSubmission(
  submitted: SubmittedFile,
  submission: Submission,
  grader: Grader,
): Promise<GradedSubmission> {
  const { recording, isEdited } = submitted;
  const recorded = await grader.host.load(recording);
  const { differences, edits, ...task } = await (hasTasks(recording) ? gradeLesson : gradeRun)(
    recorded,
    submission,
    grader,
  );
  const isTask = hasTasks(recording) || submission.challenge !== undefined;
  const entries = studentEntries(recording);
  const changes = [
    ...edits,
    ...entries.flatMap((each) => (each.kind === 'injection' ? `${each.label} at ${formatDuration(each.us)}` : [])),
  ];
  const differs = await findDivergence(recorded, grader.host);
  const isOwn = !isTask && differences?.length !== 0;
  const [origin, ...aboutOrigin] = isTask ? checkOrigin(differences, grader.assignments) : (['ok'] as const);
  const falseClaims = [
    ...(isEdited ? ['its digest does not match its content'] : []),
    ...(task.goal?.falseClaims ?? []),
  ];
  return {
    ...task,
    submission,
    run: differs !== null ? 'differs' : isOwn ? 'own' : changes.length > 0 ? 'changed' : 'unchanged',
    changes,
    bookmarks: entries.flatMap((each) =>
      each.kind === 'bookmark' ? [each.title, each.note.trim()].filter(Boolean).join(': ') : [],
    ),
    // False claims prove nothing about a different exercise, where the attempt may have succeeded.
    check: isEdited || (falseClaims.length > 0 && origin !== 'other task') ? 'edited' : origin,
    remarks: [
      ...aboutOrigin,
      ...falseClaims,
      ...(differs === null ? [] : [`the run differs from event ${differs} on`]),
      ...(task.goal?.remark === undefined ? [] : [task.goal.remark]),
    ],
  };
}

function checkOrigin(
  differences: GradedTask['differences'],
  { areNamed }: Assignments,
): readonly [GradedSubmission['check'], ...string[]] {
  if (differences?.length === 0) return ['ok'];
  if (differences !== null) return ['other task', `it differs from yours in: ${differences.join(', ')}; yours counts`];
  if (areNamed) return ['other task', 'its task is none of yours; marked by the copy in the sheet'];
  return ['not compared', 'marked by the copy of the task in the sheet; name yours with --against'];
}

async function gradeLesson(
  recorded: LoadedRun,
  { work = NO_PROGRESS }: Submission,
  grader: Grader,
): Promise<GradedTask> {
  const { recording } = recorded;
  const original = findAssignedLesson(recording, grader.assignments);
  const assigned = original ?? recording;
  const lesson = createLesson(assigned, titleOf(assigned));
  const { plan } = await grader.host.load(assigned);
  const runOf = ({ scenario, seed, overrides }: Recording) => JSON.stringify([scenario.text, seed, overrides]);
  const differences = [
    ...compareLessons(lesson, createLesson(recording, '')),
    ...(runOf(assigned) === runOf(recording) ? [] : ['scenario']),
  ];
  const { exercise, title, details } = lesson;
  return {
    task: details.part === undefined ? title : `${title}, part ${details.part}`,
    answers: gradeAnswers(lesson, work),
    goal: exercise && (await gradeExercise(exercise, work.tries, plan.system, grader.cache, grader.host)),
    differences: original === undefined ? null : differences,
    edits: [],
  };
}

async function gradeRun(
  recorded: LoadedRun,
  { challenge }: Submission,
  { assignments, host }: Grader,
): Promise<GradedTask> {
  const { recording } = recorded;
  const { scenario, seed, overrides, engine } = recording;
  const original = findAssignedScenario(recording, assignments);
  const assigned = original ?? { scenario, seed: null, overrides: [] };
  return {
    task: challenge === undefined ? titleOf(assigned) : `${titleOf(assigned)}: ${challenge}`,
    answers: [],
    goal: challenge === undefined ? null : await gradeChallenge(recorded, challenge, assigned, host),
    differences: original === undefined ? null : original.scenario.text === scenario.text ? [] : ['scenario'],
    edits: [
      ...(seed === null || seed === assigned.seed ? [] : [`seed ${seed}`]),
      ...overrides.filter((edit) => edit !== `version=${engine}` && !assigned.overrides.includes(edit)),
    ],
  };
}

/**
 * Replays the recording and the submitted branch.
 * @returns the number of the first event that differs, or null if both replay identically.
 */
async function findDivergence({ recording, plan }: LoadedRun, host: GradingHost): Promise<number | null> {
  for (const each of [recording, submittedBranch(recording)]) {
    const differs = each && (await runInSlices(playInSlices(new Replay(each, plan)), host));
    if (differs !== null) return differs;
  }
  return null;
}

function* playInSlices(replay: Replay): Generator<unknown, number | null> {
  while (!replay.finished) yield replay.play(2_000);
  return replay.divergence?.differs ?? null;
}
