/**
 * `replay <folder>`: checks all recordings, HTML files and links in a folder, such as the homework
 * of a class. Submissions are graded. Every other file gets one line: whether it replays
 * identically, its injections, and its bookmarks.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { escapeLine } from '../../sim/base/escape.ts';
import { errorText } from '../../sim/engine/contract-violation.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Assignments } from '../../sim/lesson/assignments.ts';
import { type GradedSubmission, type Grader, gradeSubmission } from '../../sim/lesson/grade-submission.ts';
import { bookmarksOf, injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { csvText } from '../../sim/report/csv.ts';
import type { ReplayOptions } from '../commands/running.ts';
import { Outputs } from '../files/outputs.ts';
import { writeOutput } from '../files/write.ts';
import { loadPlayableRecording } from '../load/recording.ts';
import { withRunErrors } from '../run/drive.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { printLines, type Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';
import { layoutFor } from '../text/layout.ts';
import { loadAssignments } from './assignments.ts';
import { gradeLines, gradesCsv, type OtherRow, type SubmissionRow } from './grades-table.ts';
import { LINK_FILE, readSubmittedFile } from './read-submission.ts';

const SLICE = 20_000;
const RUN_FILE = /\.(recording|rec|html)$/;

type FileResult = { readonly code: ExitCode } & (GradedSubmission | { readonly text: string });
type Row = { readonly code: ExitCode } & (SubmissionRow | OtherRow);

export async function replayFolder(folder: string, options: ReplayOptions, shell: Shell): Promise<ExitCode> {
  const names = readdirSync(resolveUserPath(folder, shell.env)).filter(
    (name) => RUN_FILE.test(name) || LINK_FILE.test(name),
  );
  const inputs = Object.fromEntries(names.map((name) => [`the homework ${name}`, join(folder, name)]));
  const outputs = new Outputs({ ...inputs, 'your lesson': options.against }, options, shell);
  const csv = await outputs.reserve('--marks', options.marks, 'table');
  const rows = await checkFiles(folder, names.sort(), options.against, shell);
  if (rows.length === 0) throw new InputError(`${folder}: there is no recording or page in this folder`);
  const submissions = rows.filter((row) => 'submission' in row);
  const others = rows.flatMap((row) => ('text' in row ? escapeLine(`${row.file}: ${row.text}`) : []));
  const gap = submissions.length > 0 && others.length > 0 ? [''] : [];
  printLines(shell, [...gradeLines(submissions, layoutFor(shell, options.color)), ...gap, ...others]);
  if (csv !== null) writeOutput('--marks', csv, csvText(gradesCsv(rows)));
  return rows.find(({ code }) => code !== EXIT.ok)?.code ?? EXIT.ok;
}

async function checkFiles(folder: string, names: readonly string[], against: string | undefined, shell: Shell) {
  // Load these first, so that the teacher's errors are not reported as errors of a student's file.
  await shell.systems();
  let assignments: Assignments | null = against === undefined ? null : loadAssignments(against, shell.env);
  const cache: Grader['cache'] = new Map();
  const graderFor = (file: string): Grader => {
    assignments ??= loadAssignments(undefined, shell.env);
    const load = (recording: Recording) => loadPlayableRecording(file, shell, recording);
    return { assignments, cache, host: { load, turn: () => shell.turn() } };
  };
  const rows: Row[] = [];
  for (const file of names) {
    const result = await checkFile(join(folder, file), graderFor, shell);
    if (result !== null) rows.push({ file, ...result });
  }
  // In a folder of recordings without submissions, text files with links are ignored.
  const isPlain = !rows.some((row) => 'submission' in row) && names.some((name) => RUN_FILE.test(name));
  return isPlain ? rows.filter(({ file }) => RUN_FILE.test(file)) : rows;
}

/** Returns null for a text file without a link. An error becomes the result of this file only. */
async function checkFile(file: string, graderFor: (file: string) => Grader, shell: Shell): Promise<FileResult | null> {
  try {
    const submitted = readSubmittedFile(file, shell.env);
    if (submitted === null) return null;
    const { recording } = submitted;
    if (recording.sheet === undefined) return await replayFile(file, recording, shell);
    const graded = await gradeSubmission(submitted, recording.sheet, graderFor(file));
    const isWrong = graded.check === 'edited' || graded.check === 'other task';
    return { ...graded, code: isWrong ? EXIT.wrongInput : graded.run === 'differs' ? EXIT.diverged : EXIT.ok };
  } catch (error) {
    const text = error instanceof Error ? error.message : errorText(error);
    return { code: EXIT.wrongInput, text: text.split('\n')[0].replace(`${file}: `, '') };
  }
}

async function replayFile(file: string, recording: Recording, shell: Shell): Promise<FileResult> {
  const { plan } = await loadPlayableRecording(file, shell, recording);
  const replay = withRunErrors({ seed: plan.seed }, file, () => new Replay(recording, plan));
  while (!replay.finished) {
    replay.play(SLICE);
    await shell.turn();
  }
  const { divergence } = replay;
  if (divergence === null) return { code: EXIT.ok, text: `the same run, ${describeChanges(recording)}` };
  return { code: EXIT.diverged, text: `differs from event ${divergence.differs} on; ${describeChanges(recording)}` };
}

function describeChanges(recording: Recording): string {
  const changed = injectionsOf(recording).map(({ label, us }) => `${label} at ${formatDuration(us)}`);
  const bookmarks = bookmarksOf(recording).map(({ title }) => title);
  return [
    changed.length === 0 ? 'nothing changed' : `changed: ${changed.join(', ')}`,
    ...(bookmarks.length === 0 ? [] : [`noted: ${bookmarks.join(', ')}`]),
  ].join('; ');
}
