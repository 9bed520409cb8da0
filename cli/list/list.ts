/** The scenarios in a directory, and what each one shows. */
import { readdirSync } from 'node:fs';
import { withDataFiles } from '../../loader/data-files.ts';
import { shippedScenarioPath } from '../../loader/find.ts';
import { describeError, describeWriteFailure, InputError } from '../../loader/process/errors.ts';
import { portableJoin } from '../../loader/process/paths.ts';
import { commandName, resolveUserPath } from '../../loader/process/user.ts';
import { isFolder, readTextAt } from '../../loader/read.ts';
import { escapeDeep } from '../../sim/base/escape.ts';
import { capitalize } from '../../sim/base/format.ts';
import type { System } from '../../sim/index.ts';
import { findStudyQuestion } from '../../sim/scenario/detect-study.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import type { ListOptions } from '../commands/tools.ts';
import { lessonLines, listLessons } from '../lesson/list.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { printJson, printLines, type Shell } from '../shell/shell.ts';
import { type Layout, layoutFor, paragraph } from '../text/layout.ts';
import { lectureLines, listLectures } from './lectures.ts';
import { overviewLines } from './overview.ts';

export async function list(
  named: string | undefined,
  { all, json, color }: ListOptions,
  shell: Shell,
): Promise<ExitCode> {
  const { out, env } = shell;
  const dir = named ?? (isFolder('scenarios', env) ? 'scenarios' : shippedScenarioPath('.', env));
  const isShipped = resolveUserPath(dir, env) === resolveUserPath(shippedScenarioPath('.', env), env);
  if (named === undefined && isShipped && out.isTerminal && !all && !json) {
    printLines(shell, overviewLines(layoutFor(shell, color), env));
    return EXIT.ok;
  }
  const files = findScenarios(dir, env);
  const systems = await shell.systems();
  const lessons = listLessons(dir, env);
  const lectures = listLectures(dir, env);
  const entries = files.map((file) => describeScenario(file, systems, env));
  if (json === true) {
    printJson(shell, {
      lessons: lessons.map(({ file, shows }) => ({ file, shows })),
      lectures,
      scenarios: entries,
    });
    return EXIT.ok;
  }
  const layout = layoutFor(shell, color);
  for (const line of lessonLines(lessons, layout, commandName(env))) out.write(`${line}\n`);
  for (const line of lectureLines(lectures, layout, commandName(env))) out.write(`${line}\n`);
  for (const entry of entries) out.write(`${entryText(escapeDeep(entry), layout)}\n`);
  if (entries.length === 0) out.write(`There is no scenario (*.yaml) in ${dir}.\n`);
  return EXIT.ok;
}

interface ListedScenario {
  readonly file: string;
  readonly system: string | null;
  readonly shows: string;
  /** Why the scenario is invalid; null if it is valid. */
  readonly broken: string | null;
}

/** Paths as the user would write them, in order. */
function findScenarios(dir: string, env: Shell['env']): readonly string[] {
  try {
    return readdirSync(resolveUserPath(dir, env), { withFileTypes: true, recursive: true })
      .filter((entry) => entry.isFile() && /\.ya?ml$/.test(entry.name))
      .map((entry) => portableJoin(dir, entry.parentPath.slice(resolveUserPath(dir, env).length), entry.name))
      .sort();
  } catch (error) {
    const isFile = (error as NodeJS.ErrnoException).code === 'ENOTDIR';
    const reason = isFile ? 'it is a file' : describeWriteFailure(error);
    throw new InputError(`${dir}: ${reason}`);
  }
}

function describeScenario(file: string, systems: ReadonlyMap<string, System>, env: Shell['env']): ListedScenario {
  const invalid = (broken: string) => ({ file, system: null, shows: '', broken });
  let text: string;
  try {
    text = withDataFiles(readTextAt(resolveUserPath(file, env)), file, [], env);
  } catch (error) {
    return invalid(describeError(error));
  }
  const study = findStudyQuestion(text);
  if (study !== null) return { file, system: 'study', shows: study, broken: null };
  const loaded = loadScenario(text, { file, systems });
  if (loaded.ok) return { file, system: loaded.plan.system.name, shows: loaded.scenario.shows, broken: null };
  const [first] = loaded.problems;
  const location = first.line === null ? '' : `line ${first.line}: `;
  const count = loaded.problems.length;
  const more = count === 1 ? '' : ` (and ${count - 1} more)`;
  const what = first.found === null ? first.expected : `found ${first.found}`;
  return invalid(`${location}${first.path === '' ? '' : `${first.path}: `}${what}${more}`);
}

function entryText({ file, system, shows, broken }: ListedScenario, { palette, width }: Layout): string {
  const head = palette.heading(file) + (system === null ? '' : palette.dim(` (${system})`));
  const body =
    broken === null
      ? paragraph(capitalize(shows), 2, width)
      : paragraph(`invalid: ${broken}`, 2, width).map(palette.bad);
  return [head, ...body].join('\n');
}
