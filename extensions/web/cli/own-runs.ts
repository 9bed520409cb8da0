/** The lessons and scenarios in a user's folder. Each error names its file and line. */
import { posix } from 'node:path';
import type { FileContext } from '../../../loader/context.ts';
import { listDataFiles, withDataFiles } from '../../../loader/data-files.ts';
import { readDraft, recordDraft } from '../../../loader/draft.ts';
import { InputError } from '../../../loader/process/errors.ts';
import { commandName } from '../../../loader/process/user.ts';
import { readText } from '../../../loader/read.ts';
import { readRecordingBytes } from '../../../loader/read-recording.ts';
import { shellQuote } from '../../../sim/base/escape.ts';
import { decodeTextLossy } from '../../../sim/files/text.ts';
import type { System } from '../../../sim/index.ts';
import { removeComments } from '../../../sim/recording/comments.ts';
import { looksLikeDraft, RecordingError, readRecording } from '../../../sim/recording/read.ts';
import { formatRecordingProblem, locatePath } from '../../../sim/recording/source-location.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { findStudyQuestion } from '../../../sim/scenario/detect-study.ts';
import { loadSiteRun, type SiteRun, withLessonParts } from './contents.ts';
import { NOT_PUBLIC, type OwnFolder } from './own-folder.ts';

export interface SiteContext extends FileContext {
  readonly folder: OwnFolder;
  /** The errors so far; each loader appends to it. */
  readonly errors: string[];
}

type Systems = ReadonlyMap<string, System>;

export const isRun = (name: string) => /\.(ya?ml|recording)$/.test(name);

/** By the names of their files. */
export function ownRuns(context: SiteContext, systems: Systems): ReadonlyMap<string, SiteRun> {
  const runs = new Map<string, SiteRun>();
  for (const name of context.folder.names.filter(isRun)) {
    try {
      const run = (name.endsWith('.recording') ? loadRecordingFile : loadScenarioFile)(name, context, systems);
      if (run !== null) runs.set(name, run);
    } catch (error) {
      if (!(error instanceof InputError || error instanceof RecordingError)) throw error;
      context.errors.push(error.message);
    }
  }
  const all = [...runs.values()];
  return new Map(runs.entries().map(([name, run]) => [name, withLessonParts(run, all)]));
}

/** Null for a study: it has no single run. */
function loadScenarioFile(name: string, { folder, env }: SiteContext, systems: Systems): SiteRun | null {
  const file = folder.pathOf(name);
  const text = readText(file, env);
  if (findStudyQuestion(text) !== null) return null;
  // A page embeds its scenario's data files, so they must be public.
  for (const data of listDataFiles(text, file, [])) {
    if (!posix.isAbsolute(data) && folder.names.includes(posix.join(posix.dirname(name), data))) continue;
    throw new InputError(`${locateText(data, file, text)}: ${data}: ${NOT_PUBLIC}`);
  }
  return loadSiteRun(file, new TextEncoder().encode(withDataFiles(text, file, [], env)), systems);
}

function loadRecordingFile(name: string, context: SiteContext, systems: Systems): SiteRun {
  const { folder, env, errors } = context;
  const file = folder.pathOf(name);
  const bytes = readRecordingBytes(file, env);
  const text = decodeTextLossy(bytes);
  const completed = looksLikeDraft(bytes) && recordDraft(readDraft(file, bytes, context), systems, context);
  try {
    // The digest is checked first, because the text without comments gets a new one.
    if (!completed) readRecording(bytes, file);
    const published = completed ? recordingText(completed) : removeComments(text);
    const run = loadSiteRun(file, new TextEncoder().encode(published), systems);
    const next = run.lesson?.details.next?.name;
    if (next !== undefined && !folder.names.includes(posix.join(posix.dirname(name), `${next}.recording`))) {
      const what = `there is no ${next}.recording beside this lesson`;
      errors.push(formatRecordingProblem(file, text, { path: ['lesson', 'next', 'name'], what }));
    }
    return run;
  } catch (error) {
    if (error instanceof InputError) {
      const { line, column } = locatePath(text, [], 'scenario');
      const inside = error.message.replaceAll(`${file}:`, 'scenario:');
      throw new InputError(`${file}:${line}:${column}: the scenario in it cannot be read\n${inside}`);
    }
    if (!(error instanceof RecordingError) || !['cut', 'changed'].includes(error.kind)) throw error;
    // It was edited by hand. If it has an error, this throws it with its line.
    readRecording(bytes, file, { draft: true });
    throw new InputError(`${error.message}\n  hint: ${commandName(env)} replay --rewrite ${shellQuote(file)}`);
  }
}

/** `README.md:3:12`: the first occurrence of these words. */
export function locateText(words: string, file: string, text: string): string {
  const lines = text.slice(0, Math.max(0, text.indexOf(words))).split('\n');
  return `${file}:${lines.length}:${lines[lines.length - 1].length + 1}`;
}
