/** The teacher's lessons and scenarios, with which sheets are compared. */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { lessonOf } from '../../sim/recording/lesson.ts';
import type { Origin, Recording } from '../../sim/recording/recording.ts';
import { hasTasks } from '../../sim/recording/sheet.ts';
import { isFolder, readScenario } from '../files/read.ts';
import { loadRecording } from '../files/recording-file.ts';
import { withDataFiles } from '../load/data-files.ts';
import { shippedScenarioPath } from '../load/find.ts';
import { InputError, orNull } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';

export interface Originals {
  /** Whether the teacher has named them. Otherwise they are those that come with Peerscope. */
  readonly areNamed: boolean;
  readonly lessons: readonly Recording[];
  readonly scenarios: readonly Given[];
}

export type Given = Omit<Origin, 'engine'>;

const SCENARIO = /\.ya?ml$/;

/** @param against a file or a folder. @throws InputError if it has no lesson and no scenario. */
export function originalsOf(against: string | undefined, env: Shell['env']): Originals {
  const path = against ?? shippedScenarioPath('.', env);
  const all =
    against === undefined || isFolder(path, env)
      ? (orNull(() => readdirSync(resolveUserPath(path, env), { recursive: true, encoding: 'utf8' })) ?? [])
          .filter((name) => /\.(recording|rec|ya?ml)$/.test(name))
          .sort()
          .flatMap((name) => orNull(() => read(join(path, name), env)) ?? [])
      : [read(path, env)];
  // The homework may lie in the teacher's folder, and a sheet must not vouch for itself.
  const own = all.filter((each) => !('sheet' in each));
  if (against !== undefined && own.length === 0)
    throw new InputError(`--against: ${against}: expected your own lesson or scenario, or a folder with some`);
  const isLesson = (each: Given | Recording): each is Recording => 'moments' in each && hasTasks(each);
  return {
    areNamed: against !== undefined,
    lessons: own.filter(isLesson),
    // The same for a student's plain recording: in a folder, only scenarios count.
    scenarios: own.filter((each) => !isLesson(each) && (own.length === 1 || !('moments' in each))),
  };
}

function read(file: string, env: Shell['env']): Given | Recording {
  if (!SCENARIO.test(file)) return loadRecording(file, env);
  const text = withDataFiles(readScenario(file, env, []), file, [], env);
  return { scenario: { file, text }, seed: null, overrides: [] };
}

/** Without loading the scenario: its system may be unknown here. */
export const titleOf = ({ scenario, lesson }: Given & Partial<Recording>): string =>
  lesson?.title ??
  String(orNull(() => parse(/^title:.*/m.exec(scenario.text)?.[0] ?? '').title) ?? basename(scenario.file));

/** The same lesson, or else the one that the sheet's lesson was made from. */
export function lessonFor(sheet: Recording, { lessons }: Originals): Recording | undefined {
  const stopsOf = (each: Recording) => JSON.stringify(lessonOf(each, '').stops.map(({ title }) => title));
  return firstLike(sheet, lessons, [(each) => lessonOf(each, '').id, stopsOf, titleOf]);
}

export function scenarioFor(sheet: Recording, { scenarios }: Originals): Given | undefined {
  return firstLike<Given>(sheet, scenarios, [({ scenario }) => scenario.text, titleOf]);
}

function firstLike<T>(one: T, all: readonly T[], traits: readonly ((each: T) => string)[]): T | undefined {
  for (const trait of traits) {
    const wanted = trait(one);
    const found = all.find((each) => trait(each) === wanted);
    if (found !== undefined) return found;
  }
  return undefined;
}
