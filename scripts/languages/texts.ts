/** The English texts that a catalogue should have, found in the project itself. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { listRuns, type SiteRun } from '../../extensions/web/cli/contents.ts';
import { asKey, choiceKey, type SectionName } from '../../extensions/web/translations/translation-file.ts';
import { splitParagraphs } from '../../player/lesson/note.ts';
import type { RunData } from '../../player/recording/run-data.ts';
import { systems } from '../../protocols/registry.ts';
import { ENGINE_VERDICTS } from '../../sim/contract/engine-verdicts.ts';
import { LEDGER_VERDICTS } from '../../sim/contract/ledger.ts';
import { NOT_JUDGED, NOT_JUDGED_MEANING } from '../../sim/contract/no-judge.ts';
import { arrangeCourse } from '../../sim/recording/lesson/course.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { headerSections, parseHeader } from '../../sim/scenario/syntax/header.ts';

export type Texts = Readonly<Record<Exclude<SectionName, 'run'>, readonly string[]>>;

export function englishTexts(runs: readonly SiteRun[]): Texts {
  const unjudged = { [NOT_JUDGED]: { description: NOT_JUDGED_MEANING } };
  const verdicts = [
    ENGINE_VERDICTS,
    LEDGER_VERDICTS,
    unjudged,
    ...[...systems.values()].map(({ judge }) => judge.verdicts),
  ];
  const lectures = runs.flatMap(({ isLecture, run }) => (isLecture ? (run.recording ?? []) : []));
  const once = (texts: readonly string[]) => [...new Set(texts)];
  return {
    page: once(sourcesIn('extensions/web/browser').flatMap(callsIn)),
    verdicts: once(
      verdicts.flatMap(Object.entries).flatMap(([name, { label = name, description }]) => [name, label, description]),
    ),
    titles: once(runs.map(({ title }) => title)),
    lessons: once([
      ...[...listedLessons(runs), ...lectures].flatMap(textsOfLesson),
      ...runs.flatMap(({ run }) => textsOfPlay(run)),
    ]),
  };
}

/** The scenarios and lessons of the site. */
export function shippedRuns(): readonly SiteRun[] {
  return listRuns('scenarios', systems, (reason) => {
    throw new Error(reason);
  });
}

/** The recordings of the course and of the extra lessons. */
export function listedLessons(runs: readonly SiteRun[]): readonly string[] {
  const lessons = runs.flatMap(({ name, lesson, run: { recording } }) =>
    lesson === null || recording === null ? [] : { name: basename(name), details: lesson.details, recording },
  );
  const { course, extras } = arrangeCourse(lessons);
  return [...course.flat(), ...extras].map(({ recording }) => recording);
}

/** The code that makes the sentences of a run. */
export const sourcesOfRuns = () => [
  ...['protocols', 'player', 'sim'].flatMap((folder) => sourcesIn(folder)),
  ...sourcesIn('extensions', /^(export|grading|study|web)[\\/](?!(cli|browser|page)[\\/])/),
];

/** @param only a pattern for the path inside the folder. */
function sourcesIn(folder: string, only = /./): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && only.test(file))
    .sort()
    .map((file) => readFileSync(join(folder, file), 'utf8'));
}

/** The literal first arguments of `t`. Comments do not count. */
export function callsIn(source: string): readonly string[] {
  const code = source.replace(/^\s*(\/\/|\/?\*).*$/gm, '');
  const calls = code.matchAll(/(?<![\w.$])t\(\s*(['"`])((?:\\.|(?!\1)[^\\])*)\1/g);
  return [...calls].map(([, , text]) => text.replace(/\\(.)/g, (_, sign) => (sign === 'n' ? '\n' : sign)));
}

/** Keys of a recording whose values a reader sees, at any depth. */
const READ = new Set([
  'bookmark',
  'title',
  'topic',
  'note',
  'ask',
  'text',
  'because',
  'task',
  'label',
  'labels',
  'hint',
  'solved',
]);

/** A note is translated paragraph by paragraph, and a choice together with its question. */
export function textsOfLesson(recording: string): readonly string[] {
  const within = (value: unknown, key: string, question = ''): readonly string[] => {
    if (Array.isArray(value)) return value.flatMap((each) => within(each, key, question));
    if (typeof value === 'object' && value !== null)
      return Object.entries(value).flatMap(([name, part]) =>
        within(part, name, 'ask' in value ? String(value.ask) : question),
      );
    if (typeof value !== 'string' || !READ.has(key)) return [];
    if (key === 'text' && question !== '') return hasWords(value) ? [choiceKey(question, value)] : [];
    return key === 'note' ? splitParagraphs(value).map(asKey) : [asKey(value)];
  };
  return within(parse(recording), '').filter(hasWords);
}

/** The head, the controls and the challenges of a scenario with `play`. */
export function textsOfPlay({ scenario: { file, text }, recording }: RunData): readonly string[] {
  const loaded = recording === null ? loadScenario(text, { file, systems }) : null;
  const play = loaded?.ok ? loaded.scenario.play : null;
  if (play == null) return [];
  return [
    ...headerSections(parseHeader(text).head).map(([, part]) => part),
    ...play.controls.flatMap(({ name, positions }) => [name, ...positions.map(({ label }) => label)]),
    ...play.challenges.flatMap(({ title, task }) => [title, task]),
  ]
    .map(asKey)
    .filter(hasWords);
}

/** A number needs no translation, nor does its unit: `6/min`. */
const hasWords = (text: string) => /\p{L}/u.test(text) && !/^\d\S*( \d\S*)*$/.test(text);
