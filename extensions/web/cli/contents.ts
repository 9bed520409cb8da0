/** The lessons and scenarios of the project, as runs for the browser. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describeError, InputError } from '../../../loader/process/errors.ts';
import { createLesson, type Lesson } from '../../../player/lesson/lesson.ts';
import type { RunData } from '../../../player/recording/run-data.ts';
import { headline } from '../../../sim/base/format.ts';
import { listHostedCode } from '../../../sim/contract/hosting.ts';
import type { System } from '../../../sim/index.ts';
import { isLecture } from '../../../sim/recording/lecture.ts';
import { arrangeCourse, listLessonParts } from '../../../sim/recording/lesson/course.ts';
import { RecordingError, readRecording } from '../../../sim/recording/read.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import type { Contents, LessonEntry } from '../browser/site/contents.ts';
import { runData } from '../page/html.ts';

/** A run that has a page of its own. */
export interface SiteRun {
  /** Its path in `scenarios/`, without an extension. */
  readonly name: string;
  readonly title: string;
  readonly system: string;
  /** Null for a scenario or a lecture. */
  readonly lesson: Lesson | null;
  readonly isLecture: boolean;
  readonly run: RunData;
}

type Systems = ReadonlyMap<string, System>;

/** Hunts and checks vary a scenario; one run of it shows nothing. */
export const NO_SINGLE_RUN = /^(hunt|check|studies)\//;

/** @param leaveOut is told why a file has no page: it cannot be read. */
export function listRuns(folder: string, systems: Systems, leaveOut: (reason: string) => void): readonly SiteRun[] {
  const runs = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => /\.(yaml|recording)$/.test(name) && !NO_SINGLE_RUN.test(name))
    .sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))
    .flatMap((name) => {
      try {
        return [loadSiteRun(name, readFileSync(join(folder, name)), systems)];
      } catch (error) {
        const isExplained = error instanceof RecordingError || error instanceof InputError;
        leaveOut(isExplained ? error.message : `${name}: ${describeError(error)}`);
        return [];
      }
    });
  return runs.map((run) => withLessonParts(run, runs));
}

/** The page of a part has the whole lesson, which a student resets and submits as one. */
export function withLessonParts(own: SiteRun, all: readonly SiteRun[]): SiteRun {
  const toPart = ({ name, lesson, run }: SiteRun) => ({
    name: basename(name),
    details: lesson?.details ?? {},
    recording: run.recording ?? '',
  });
  const neighbours = all.filter(({ name }) => dirname(name) === dirname(own.name));
  const parts = listLessonParts(toPart(own), neighbours.map(toPart)).map(({ details: _, ...part }) => part);
  return parts.length === 1 ? own : { ...own, run: { ...own.run, parts } };
}

/** Play, the demonstrations and the originals come first, and runs that check a paper last. */
const RANKS: Readonly<Record<string, number>> = { play: -3, demo: -2, originals: -1, papers: 1 };
const rank = (name: string) => RANKS[name.split('/')[0]] ?? 0;

/** @throws RecordingError or InputError. */
export function loadSiteRun(file: string, bytes: Uint8Array, systems: Systems): SiteRun {
  const recording = file.endsWith('.recording') ? readRecording(bytes, file) : null;
  const text = new TextDecoder().decode(bytes);
  const run =
    recording === null
      ? runData({ file: basename(file), text }, {})
      : runData(recording.scenario, { seed: recording.seed, overrides: recording.overrides, recording: text });
  const options = { file, systems, overrides: run.overrides, stored: recording !== null };
  const loaded = loadScenario(run.scenario.text, options);
  if (!loaded.ok) throw new InputError(formatProblems(loaded.problems, run.scenario.text));
  const [hosted] = listHostedCode(loaded.plan.system);
  if (hosted !== undefined && recording?.outputs === undefined)
    throw new InputError(
      `${file}: a browser cannot run ${hosted[1].name}\n  hint: publish a recording in its place, from --record`,
    );
  const hasLecture = recording !== null && isLecture(recording);
  const lesson = recording && !hasLecture ? createLesson(recording, headline(loaded.scenario)) : null;
  return {
    name: file.replace(/\.\w+$/, ''),
    title: lesson?.title ?? headline(loaded.scenario),
    system: loaded.plan.system.name,
    lesson: lesson?.stops.length ? lesson : null,
    isLecture: hasLecture,
    run,
  };
}

/** The lessons, as the start page lists them. */
export function lessonEntries(
  runs: readonly SiteRun[],
  pageUrl: (run: SiteRun) => string,
): Pick<Contents, 'course' | 'extras'> {
  const lessons = runs.flatMap((run) => {
    const { lesson, system } = run;
    return lesson === null ? [] : { ...lesson, name: basename(run.name), system, address: pageUrl(run) };
  });
  const toEntry = (parts: typeof lessons): LessonEntry => {
    const [{ title, system, details }] = parts;
    const sum = (of: (part: Lesson) => number) => parts.reduce((total, part) => total + of(part), 0);
    return {
      title,
      topic: details.topic,
      number: details.number ?? null,
      system: parts.every((part) => part.system === system) ? system : null,
      stops: sum(({ stops }) => stops.length),
      minutes: sum((part) => part.details.minutes ?? 0) || null,
      parts: parts.map(({ id, address }) => ({ id, address })),
    };
  };
  const { course, extras } = arrangeCourse(lessons);
  return { course: course.map(toEntry), extras: extras.map((lesson) => toEntry([lesson])) };
}
