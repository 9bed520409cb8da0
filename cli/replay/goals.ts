/**
 * Grades exercises and challenges by running them again with the student's values. The results that
 * a submission claims are never trusted.
 */
import { runPreview } from '../../session/lesson/preview.ts';
import type { System } from '../../sim/index.ts';
import { exercisePanel, hasPassed } from '../../sim/lesson/exercise.ts';
import { type FullExercise, runAttempt } from '../../sim/lesson/exercise-runs.ts';
import { areValuesAllowed } from '../../sim/lesson/grade-answers.ts';
import type { Attempt } from '../../sim/lesson/progress.ts';
import { injectionsOf } from '../../sim/recording/recording.ts';
import { moveControl, resetControls } from '../../sim/scenario/play.ts';
import type { AssignedScenario } from '../lesson/assignments.ts';
import { type LoadedRecording, loadPlayableRecording } from '../load/recording.ts';
import { InputError } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';

export interface GoalGrade {
  readonly result: 'reached' | 'missed' | 'not tried';
  /**
   * For an exercise: the number of attempts up to the first success, or of all if none succeeded.
   */
  readonly attempts: number | null;
  /** The values of the successful attempt, or else of the last one. */
  readonly values: readonly string[];
  /** Why the result does not count, if the reason is not a sign of forgery. */
  readonly remark?: string;
  /** Claims of the submission that no UI could have produced. */
  readonly falseClaims: readonly string[];
}

/** Results of attempts, shared between students who chose the same values. */
export type AttemptCache = Map<string, Attempt>;

export async function gradeExercise(
  exercise: FullExercise,
  claimed: readonly Attempt[],
  system: System,
  known: AttemptCache,
  shell: Shell,
): Promise<GoalGrade> {
  const falseClaims = new Set<string>();
  const tries: Attempt[] = [];
  for (const claim of claimed) {
    if (!areValuesAllowed(exercise, claim.values)) {
      falseClaims.add('a try has values that the exercise does not allow');
      continue;
    }
    const key = JSON.stringify([exercise, claim.values]);
    const found = known.get(key) ?? (await toItsEnd(runAttempt(exercise, claim.values, system), shell));
    known.set(key, found);
    tries.push(found);
    if (hasPassed(found)) break;
    if (hasPassed(claim)) falseClaims.add('it says that a try reached the goal, but that try fails');
  }
  const last = tries.at(-1);
  return {
    result: last === undefined ? 'not tried' : hasPassed(last) ? 'reached' : 'missed',
    attempts: tries.length,
    values: last === undefined ? [] : exercisePanel(exercise, last.values, [last]).tries[0].changes,
    falseClaims: [...falseClaims],
  };
}

/**
 * Starts from the challenge in the teacher's scenario, and applies the student's positions only to
 * the controls that the challenge allows to move.
 */
export async function gradeChallenge(
  submission: LoadedRecording,
  title: string,
  given: AssignedScenario,
  shell: Shell,
): Promise<GoalGrade> {
  const load = (overrides: readonly string[]) =>
    loadPlayableRecording(submission.file, shell, { ...submission.recording, ...given, overrides });
  const positionsOf = ({ scenario }: LoadedRecording) => scenario.play?.controls.map(({ at }) => at) ?? [];
  const { play } = (await load(given.overrides)).scenario;
  const challenge = play?.challenges.find((each) => each.title === title);
  const missed = { result: 'missed', attempts: null, values: [], falseClaims: [] } as const;
  if (play === undefined || challenge === undefined) return { ...missed, falseClaims: ['there is no such challenge'] };
  const positions = positionsOf(submission);
  const values: string[] = [];
  let overrides = resetControls(given.overrides, play, challenge.start);
  for (const [index, { name, positions: all }] of play.controls.entries()) {
    const at = positions[index] ?? null;
    if (!challenge.move.includes(name) || at === null || at >= all.length) continue;
    overrides = moveControl(overrides, play, index, at);
    values.push(`${name}: ${all[at].label}`);
  }
  const allowed = await load([...overrides, challenge.goal]);
  const { recording } = submission;
  const others = resetControls(recording.overrides, play).filter((edit) => edit !== `version=${recording.engine}`);
  const isFair =
    `${positionsOf(allowed)}` === `${positions}` &&
    allowed.plan.seed === submission.plan.seed &&
    others.every((edit) => given.overrides.includes(edit));
  if (!isFair) return { ...missed, values, remark: 'it changes more than the challenge allows' };
  if (injectionsOf(recording).length > 0) return { ...missed, values, remark: 'changes by hand do not count' };
  const result = await toItsEnd(runPreview(allowed.plan, [], []), shell);
  return { ...missed, values, result: result.hasPassed ? 'reached' : 'missed' };
}

/** A slice has a few thousand events. An endless run in one file must not block the others. */
const MAX_SLICES = 5_000;

/** @throws InputError if it takes too long. */
export async function toItsEnd<T>(slices: Iterator<unknown, T>, shell: Shell): Promise<T> {
  for (let count = 0; count < MAX_SLICES; count++) {
    const slice = slices.next();
    if (slice.done) return slice.value;
    await shell.turn();
  }
  throw new InputError('its run is too long to be marked');
}
