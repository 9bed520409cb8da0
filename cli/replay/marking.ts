/** Marks one answer sheet: its answers, its goal, its run, and whether it can be trusted. */
import { formatDuration } from '../../sim/index.ts';
import { lessonOf } from '../../sim/recording/lesson.ts';
import { differencesOf, type MarkedAnswer, markedAnswers } from '../../sim/recording/marks.ts';
import type { Recording, Sheet } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { branchOf, hasTasks, ownMoments } from '../../sim/recording/sheet.ts';
import { NO_WORK } from '../../sim/recording/work.ts';
import { type LoadedRecording, loadPlayableRecording } from '../load/recording.ts';
import type { Shell } from '../shell/shell.ts';
import { challengeGoal, exerciseGoal, type Goal, type Known, toItsEnd } from './goals.ts';
import type { HandedIn } from './handed-in.ts';
import { lessonFor, type Originals, scenarioFor, titleOf } from './originals.ts';

export interface Marked {
  readonly sheet: Sheet;
  /** The title of the lesson, challenge or scenario. */
  readonly task: string;
  readonly answers: readonly MarkedAnswer[];
  /** Null if the task has none. */
  readonly goal: Goal | null;
  /** `own`: a scenario that is not the teacher's. `differs`: the run is not the one that was recorded. */
  readonly run: 'unchanged' | 'changed' | 'own' | 'differs';
  readonly changes: readonly string[];
  /** The student's bookmarks. */
  readonly noted: readonly string[];
  /** `other task`: not the teacher's. `not compared`: there is nothing to compare it with. */
  readonly check: 'ok' | 'edited' | 'other task' | 'not compared';
  readonly remarks: readonly string[];
}

export interface Marker {
  readonly originals: Originals;
  readonly known: Known;
  readonly shell: Shell;
}

interface Task extends Pick<Marked, 'task' | 'answers' | 'goal'> {
  /** How the sheet's task differs from the teacher's; null if the teacher has no such task. */
  readonly differences: readonly string[] | null;
  /** The student's seed and overrides. */
  readonly edits: readonly string[];
}

export async function marked(file: string, handed: HandedIn, sheet: Sheet, marker: Marker): Promise<Marked> {
  const { recording, isEdited } = handed;
  const recorded = await loadPlayableRecording(file, marker.shell, recording);
  const { differences, edits, ...task } = await (hasTasks(recording) ? lessonTask : runTask)(recorded, sheet, marker);
  const isTask = hasTasks(recording) || sheet.challenge !== undefined;
  const moments = ownMoments(recording);
  const changes = [
    ...edits,
    ...moments.flatMap((each) => (each.kind === 'injection' ? `${each.label} at ${formatDuration(each.us)}` : [])),
  ];
  const differs = await firstDifference(recorded, marker.shell);
  const isOwn = !isTask && differences?.length !== 0;
  const [origin, ...aboutOrigin] = isTask ? originOf(differences, marker.originals) : (['ok'] as const);
  const untrue = [...(isEdited ? ['its digest does not match its content'] : []), ...(task.goal?.untrue ?? [])];
  return {
    ...task,
    sheet,
    run: differs !== null ? 'differs' : isOwn ? 'own' : changes.length > 0 ? 'changed' : 'unchanged',
    changes,
    noted: moments.flatMap((each) =>
      each.kind === 'bookmark' ? [each.title, each.note.trim()].filter(Boolean).join(': ') : [],
    ),
    // A try at another exercise may well have had another result.
    check: isEdited || (untrue.length > 0 && origin !== 'other task') ? 'edited' : origin,
    remarks: [
      ...aboutOrigin,
      ...untrue,
      ...(differs === null ? [] : [`the run differs from event ${differs} on`]),
      ...(task.goal?.remark === undefined ? [] : [task.goal.remark]),
    ],
  };
}

function originOf(differences: Task['differences'], { areNamed }: Originals): readonly [Marked['check'], ...string[]] {
  if (differences?.length === 0) return ['ok'];
  if (differences !== null) return ['other task', `it differs from yours in: ${differences.join(', ')}; yours counts`];
  if (areNamed) return ['other task', 'its task is none of yours; marked by the copy in the sheet'];
  return ['not compared', 'marked by the copy of the task in the sheet; name yours with --against'];
}

async function lessonTask(recorded: LoadedRecording, { work = NO_WORK }: Sheet, marker: Marker): Promise<Task> {
  const { file, recording } = recorded;
  const original = lessonFor(recording, marker.originals);
  const teachers = original ?? recording;
  const lesson = lessonOf(teachers, titleOf(teachers));
  const { plan } = await loadPlayableRecording(file, marker.shell, teachers);
  const runOf = ({ scenario, seed, overrides }: Recording) => JSON.stringify([scenario.text, seed, overrides]);
  const differences = [
    ...differencesOf(lesson, lessonOf(recording, '')),
    ...(runOf(teachers) === runOf(recording) ? [] : ['scenario']),
  ];
  const { exercise, title, details } = lesson;
  return {
    task: details.part === undefined ? title : `${title}, part ${details.part}`,
    answers: markedAnswers(lesson, work),
    goal: exercise && (await exerciseGoal(exercise, work.tries, plan.system, marker.known, marker.shell)),
    differences: original === undefined ? null : differences,
    edits: [],
  };
}

async function runTask(recorded: LoadedRecording, { challenge }: Sheet, { originals, shell }: Marker): Promise<Task> {
  const { recording } = recorded;
  const { scenario, seed, overrides, engine } = recording;
  const original = scenarioFor(recording, originals);
  const given = original ?? { scenario, seed: null, overrides: [] };
  return {
    task: challenge === undefined ? titleOf(given) : `${titleOf(given)}: ${challenge}`,
    answers: [],
    goal: challenge === undefined ? null : await challengeGoal(recorded, challenge, given, shell),
    differences: original === undefined ? null : original.scenario.text === scenario.text ? [] : ['scenario'],
    edits: [
      ...(seed === null || seed === given.seed ? [] : [`seed ${seed}`]),
      ...overrides.filter((edit) => edit !== `version=${engine}` && !given.overrides.includes(edit)),
    ],
  };
}

/** Plays the recording and the sheet's branch. @returns the number of an event, or null if both are as recorded. */
async function firstDifference({ recording, plan }: LoadedRecording, shell: Shell): Promise<number | null> {
  for (const each of [recording, branchOf(recording)]) {
    const differs = each && (await toItsEnd(playing(new Replay(each, plan)), shell));
    if (differs !== null) return differs;
  }
  return null;
}

function* playing(replay: Replay): Generator<unknown, number | null> {
  while (!replay.finished) yield replay.play(2_000);
  return replay.divergence?.differs ?? null;
}
