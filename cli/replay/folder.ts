/**
 * `replay <folder>`: checks all recordings, pages and links in a folder, such as what a class has handed in.
 * Answer sheets are marked. Each other file gets a line: whether it is the same run, what was changed in
 * it, and what was noted.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { errorText } from '../../sim/engine/breakdown.ts';
import { formatDuration } from '../../sim/index.ts';
import { bookmarksOf, injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { csvText } from '../../sim/report/csv.ts';
import { visible } from '../../sim/visible.ts';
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
import { handedIn, LINK_FILE } from './handed-in.ts';
import { type Marked, type Marker, marked } from './marking.ts';
import { marksCsv, marksLines, type OtherRow, type SheetRow } from './marks-table.ts';
import { type Originals, originalsOf } from './originals.ts';

const SLICE = 20_000;
const RUN_FILE = /\.(recording|rec|html)$/;

type Result = { readonly code: ExitCode } & (Marked | { readonly text: string });
type Row = { readonly code: ExitCode } & (SheetRow | OtherRow);

export async function replayFolder(folder: string, options: ReplayOptions, shell: Shell): Promise<ExitCode> {
  const names = readdirSync(resolveUserPath(folder, shell.env)).filter(
    (name) => RUN_FILE.test(name) || LINK_FILE.test(name),
  );
  const inputs = Object.fromEntries(names.map((name) => [`the homework ${name}`, join(folder, name)]));
  const outputs = new Outputs({ ...inputs, 'your lesson': options.against }, options, shell);
  const csv = await outputs.reserve('--marks', options.marks, 'table');
  const rows = await rowsOf(folder, names.sort(), options.against, shell);
  if (rows.length === 0) throw new InputError(`${folder}: there is no recording or page in this folder`);
  const sheets = rows.filter((row) => 'sheet' in row);
  const others = rows.flatMap((row) => ('text' in row ? visible(`${row.file}: ${row.text}`) : []));
  const gap = sheets.length > 0 && others.length > 0 ? [''] : [];
  printLines(shell, [...marksLines(sheets, layoutFor(shell, options.color)), ...gap, ...others]);
  if (csv !== null) writeOutput('--marks', csv, csvText(marksCsv(rows)));
  return rows.find(({ code }) => code !== EXIT.ok)?.code ?? EXIT.ok;
}

async function rowsOf(folder: string, names: readonly string[], against: string | undefined, shell: Shell) {
  // These two are the teacher's mistakes, so they must not look like those of a file.
  await shell.systems();
  let originals: Originals | null = against === undefined ? null : originalsOf(against, shell.env);
  const known: Marker['known'] = new Map();
  const marker = () => {
    originals ??= originalsOf(undefined, shell.env);
    return { originals, known, shell };
  };
  const rows: Row[] = [];
  for (const file of names) {
    const result = await checked(join(folder, file), marker, shell);
    if (result !== null) rows.push({ file, ...result });
  }
  // Beside plain recordings, a text with a link is only a note.
  const isPlain = !rows.some((row) => 'sheet' in row) && names.some((name) => RUN_FILE.test(name));
  return isPlain ? rows.filter(({ file }) => RUN_FILE.test(file)) : rows;
}

/** Null for a text without a link. Whatever is wrong with one file, the others are checked. */
async function checked(file: string, marker: () => Marker, shell: Shell): Promise<Result | null> {
  try {
    const handed = handedIn(file, shell.env);
    if (handed === null) return null;
    const { recording } = handed;
    if (recording.sheet === undefined) return await played(file, recording, shell);
    const marks = await marked(file, handed, recording.sheet, marker());
    const isWrong = marks.check === 'edited' || marks.check === 'other task';
    return { ...marks, code: isWrong ? EXIT.wrongInput : marks.run === 'differs' ? EXIT.diverged : EXIT.ok };
  } catch (error) {
    const text = error instanceof Error ? error.message : errorText(error);
    return { code: EXIT.wrongInput, text: text.split('\n')[0].replace(`${file}: `, '') };
  }
}

async function played(file: string, recording: Recording, shell: Shell): Promise<Result> {
  const { plan } = await loadPlayableRecording(file, shell, recording);
  const replay = withRunErrors({ seed: plan.seed }, file, () => new Replay(recording, plan));
  while (!replay.finished) {
    replay.play(SLICE);
    await shell.turn();
  }
  const { divergence } = replay;
  if (divergence === null) return { code: EXIT.ok, text: `the same run, ${doneIn(recording)}` };
  return { code: EXIT.diverged, text: `differs from event ${divergence.differs} on; ${doneIn(recording)}` };
}

function doneIn(recording: Recording): string {
  const changed = injectionsOf(recording).map(({ label, us }) => `${label} at ${formatDuration(us)}`);
  const noted = bookmarksOf(recording).map(({ title }) => title);
  return [
    changed.length === 0 ? 'nothing changed' : `changed: ${changed.join(', ')}`,
    ...(noted.length === 0 ? [] : [`noted: ${noted.join(', ')}`]),
  ].join('; ');
}
