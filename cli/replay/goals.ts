/** Runs exercises and challenges again with a student's values. What a sheet says about their results does not count. */
import { trial } from '../../session/play/trial.ts';
import type { System } from '../../sim/index.ts';
import { exercisePanel, hasPassed } from '../../sim/recording/exercise.ts';
import { type FullExercise, tryOut } from '../../sim/recording/exercise-runs.ts';
import { isAllowed } from '../../sim/recording/marks.ts';
import { injectionsOf } from '../../sim/recording/recording.ts';
import type { Try } from '../../sim/recording/work.ts';
import { moved, restarted } from '../../sim/scenario/play.ts';
import { type LoadedRecording, loadPlayableRecording } from '../load/recording.ts';
import { InputError } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import type { Given } from './originals.ts';

export interface Goal {
  readonly result: 'reached' | 'missed' | 'not tried';
  /** For an exercise: the number of tries until it was reached, or else of all. */
  readonly tries: number | null;
  /** The values that reached it, or else the last ones. */
  readonly values: readonly string[];
  /** Why it does not count, if that is no sign of a forged sheet. */
  readonly remark?: string;
  /** What the sheet says that no screen would have written. */
  readonly untrue: readonly string[];
}

/** Tries that were run, for the next student with the same values. */
export type Known = Map<string, Try>;

export async function exerciseGoal(
  exercise: FullExercise,
  claimed: readonly Try[],
  system: System,
  known: Known,
  shell: Shell,
): Promise<Goal> {
  const untrue = new Set<string>();
  const tries: Try[] = [];
  for (const claim of claimed) {
    if (!isAllowed(exercise, claim.values)) {
      untrue.add('a try has values that the exercise does not allow');
      continue;
    }
    const key = JSON.stringify([exercise, claim.values]);
    const found = known.get(key) ?? (await toItsEnd(tryOut(exercise, claim.values, system), shell));
    known.set(key, found);
    tries.push(found);
    if (hasPassed(found)) break;
    if (hasPassed(claim)) untrue.add('it says that a try reached the goal, but that try fails');
  }
  const last = tries.at(-1);
  return {
    result: last === undefined ? 'not tried' : hasPassed(last) ? 'reached' : 'missed',
    tries: tries.length,
    values: last === undefined ? [] : exercisePanel(exercise, last.values, [last]).tries[0].changes,
    untrue: [...untrue],
  };
}

/** From the challenge's start in the teacher's scenario, only the controls that it frees are moved as in the sheet. */
export async function challengeGoal(sheet: LoadedRecording, title: string, given: Given, shell: Shell): Promise<Goal> {
  const load = (overrides: readonly string[]) =>
    loadPlayableRecording(sheet.file, shell, { ...sheet.recording, ...given, overrides });
  const positionsOf = ({ scenario }: LoadedRecording) => scenario.play?.controls.map(({ at }) => at) ?? [];
  const { play } = (await load(given.overrides)).scenario;
  const challenge = play?.challenges.find((each) => each.title === title);
  const missed = { result: 'missed', tries: null, values: [], untrue: [] } as const;
  if (play === undefined || challenge === undefined) return { ...missed, untrue: ['there is no such challenge'] };
  const positions = positionsOf(sheet);
  const values: string[] = [];
  let overrides = restarted(given.overrides, play, challenge.start);
  for (const [index, { name, positions: all }] of play.controls.entries()) {
    const at = positions[index] ?? null;
    if (!challenge.move.includes(name) || at === null || at >= all.length) continue;
    overrides = moved(overrides, play, index, at);
    values.push(`${name}: ${all[at].label}`);
  }
  const allowed = await load([...overrides, challenge.goal]);
  const { recording } = sheet;
  const others = restarted(recording.overrides, play).filter((edit) => edit !== `version=${recording.engine}`);
  const isFair =
    `${positionsOf(allowed)}` === `${positions}` &&
    allowed.plan.seed === sheet.plan.seed &&
    others.every((edit) => given.overrides.includes(edit));
  if (!isFair) return { ...missed, values, remark: 'it changes more than the challenge allows' };
  if (injectionsOf(recording).length > 0) return { ...missed, values, remark: 'changes by hand do not count' };
  const result = await toItsEnd(trial(allowed.plan, [], []), shell);
  return { ...missed, values, result: result.hasPassed ? 'reached' : 'missed' };
}

/** A slice has some thousand events. An endless run in one file must not stop the others. */
const MOST_SLICES = 5_000;

/** @throws InputError if it takes too long. */
export async function toItsEnd<T>(slices: Iterator<unknown, T>, shell: Shell): Promise<T> {
  for (let count = 0; count < MOST_SLICES; count++) {
    const slice = slices.next();
    if (slice.done) return slice.value;
    await shell.turn();
  }
  throw new InputError('its run is too long to be marked');
}
