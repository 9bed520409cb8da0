/** Makes a plan from the arguments of a command. */

import { formatDuration, type Plan, parseDuration } from '../sim/index.ts';
import type { Recording } from '../sim/recording/recording.ts';
import type { Code } from '../sim/report/code.ts';
import type { Problem, Scenario } from '../sim/scenario/load.ts';
import { BIN_HINT, findCode, isProgramSystem, nextCommand } from './code.ts';
import type { LoadContext } from './context.ts';
import { chooseScenario, looksLikeFile, resolveLesson } from './find.ts';
import { codeAtVersion, readVersion } from './legacy-code.ts';
import { InputError, invalidOption } from './process/errors.ts';
import { commandName } from './process/user.ts';
import { readScenario, toPortablePath } from './read.ts';
import { fitsInMemory, isSmall } from './run-size.ts';
import { offerStarter } from './starters.ts';

/** The options that change a scenario or its run. */
export interface Edits {
  readonly seed?: string | undefined;
  /** Edits of the scenario, `path=value`. */
  readonly set?: readonly string[] | undefined;
  /** @internal Lists of edits that later runs apply. The text gets their data files too. */
  readonly alternatives?: readonly (readonly string[])[];
  /** @internal Whether later runs have other settings or seeds. */
  readonly isVaried?: boolean;
  readonly until?: string | undefined;
}

/** `--set` and `--seed` as `path=value`. */
export function listChanges({ set = [], seed }: Edits): readonly string[] {
  return seed === undefined ? set : [...set, `seed=${seed}`];
}

/** A scenario that can be run. Its `file` names it in reports and in commands. */
export interface Source extends Scenario {
  /** Where it was read, from the user's working directory. */
  readonly path: string;
  /** The scenario for recordings, traces and HTML files: without the folders of this computer. */
  readonly portable: Pick<Scenario, 'file' | 'text'>;
  readonly plan: Plan;
  /** `--seed`, if it was given. */
  readonly seed: string | undefined;
  readonly overrides: readonly string[];
  readonly code: Code | null;
  /** How the user starts Peerscope, for the commands of the report. */
  readonly program: string;
  /** Virtual time to stop at: the duration, or `--until`, which does not change the plan. */
  readonly limitUs: number;
  /** @internal For a changed recording with bookmarks at a recovery: plays the run, and returns it as a lecture. */
  readonly recordLecture?: () => Recording | null;
}

/** Names that a user may have meant instead of a file. */
const COMMANDS = [
  'run',
  'list',
  'replay',
  'live',
  'why',
  'verify',
  'diff',
  'page',
  'export',
  'web',
  'hunt',
  'study',
  'worker',
  'shrink',
  'check',
  'maelstrom',
  'schema',
  'new',
  'help',
];

/** Matches `1..5`, `1-5` and `1,2,3`. */
const SEVERAL_SEEDS = /^\d+((\.\.|-)\d+|(,\d+)+)$/;

/** @param name a path, or the name of one of the project's scenarios. @throws InputError with everything that is wrong. */
export async function loadSource(
  name: string,
  { seed, set = [], alternatives, isVaried = alternatives !== undefined, until }: Edits,
  context: LoadContext,
): Promise<Source> {
  const changes = listChanges({ set, seed });
  const file = chooseScenario(changes.length > 0 ? resolveLesson(name, context.env) : name, context);
  // These files may be larger than any scenario.
  const isNamedSo = changes.length > 0 && /\.(recording|html)$/.test(file);
  const read = isNamedSo ? '' : readScenario(file, context.env, COMMANDS);
  const isRecorded = isNamedSo || /^peerscope-recording:/m.test(read);
  if (isRecorded && changes.length === 0)
    throw new InputError(`${file} is a recording, not a scenario\n  hint: ${nextCommand(context, 'replay', file)}`);
  const changed = isRecorded ? await (await import('./changed-run.ts')).loadChangedRun(file, changes, context) : null;
  const written = changed?.text ?? read;
  const [{ loadScenario, formatProblems }, { findStudyQuestion }, { withDataFiles }, systems] = await Promise.all([
    import('../sim/scenario/load.ts'),
    import('../sim/scenario/detect-study.ts'),
    import('./data-files.ts'),
    changed?.systems ?? readVersion(written, file, set).then(context.systems),
  ]);
  if (findStudyQuestion(written) !== null)
    throw new InputError(`${file} is a study, not a scenario\n  hint: ${nextCommand(context, 'study', file)}`);
  const text = withDataFiles(written, file, set, context.env, alternatives);
  const options = {
    file: isRecorded ? `the scenario of ${file}` : file,
    systems,
    overrides: set,
    checkSize: fitsInMemory,
  };
  const loaded = loadScenario(text, { ...options, ...(seed === undefined ? {} : { seed }) });
  if (!loaded.ok && context.givenCode?.()?.kind !== 'program' && loaded.problems.some(needsProgram))
    throw new InputError(`${file}: ${BIN_HINT}`);
  if (!loaded.ok) {
    const inFile = loaded.problems.filter(({ line }) => line !== null);
    const offer = inFile.length > 1 && !isRecorded ? offerStarter(text, context.env) : null;
    throw new InputError(formatProblems(loaded.problems.map(withHint), text) + (offer === null ? '' : `\n\n${offer}`));
  }
  (await import('./changed-texts.ts')).warnOfChangedTexts(isRecorded ? '' : written, file, set, context);
  const { scenario } = loaded;
  const plan = isRecorded ? withoutPlaces(loaded.plan) : loaded.plan;
  if ((changes.length > 0 || isVaried) && plan.actions.some(({ afterEvent }) => afterEvent !== null))
    (await import('./changed-run.ts')).warnOfEventNumbers(file, plan, context);
  if (!isVaried && SEVERAL_SEEDS.test(plan.seed))
    context.warn?.(
      `warning: "${plan.seed}" is one seed, as any text is\n  hint: for several, use study with --repeat\n`,
    );
  if (!isSmall(plan)) context.guardMemory?.();
  const limitUs = parseUntil(until, plan.durationUs);
  const code = (await context.builtInSystems?.())?.has(plan.system.name)
    ? null
    : (changed?.code ?? (await codeAtVersion(findCode(context), plan)));
  const program = commandName(context.env);
  const portable = { file: toPortablePath(file, context.env), text: scenario.text };
  // A scenario without a title has its path as one.
  const [title, shows] = [scenario.title, scenario.shows].map((each) => (each === file ? portable.file : each));
  // A shipped scenario outside the user's folder keeps its short name, but never that of a missing file.
  const names = {
    title,
    shows,
    file: portable.file === file || looksLikeFile(name) ? file : name,
    path: file,
    portable,
  };
  const source = { ...scenario, ...names, plan, seed, overrides: set, code, program, limitUs };
  if (!changed?.stops.length) return source;
  const { recordStops } = await import('./changed-run.ts');
  return { ...source, recordLecture: () => recordStops(changed, source, context) };
}

/** The scenario of a changed recording is in no file, so a report must not cite its lines. */
function withoutPlaces(plan: Plan): Plan {
  const lists = (['actions', 'faultRates', 'churn', 'workload', 'expect'] as const).map((key) => [
    key,
    plan[key].map((each) => ({ ...each, place: null })),
  ]);
  return { ...plan, ...Object.fromEntries(lists) };
}

const needsProgram = ({ path, found }: Problem) => path === 'system' && isProgramSystem(found?.split('"')[1]);

/** An unknown system may be the user's own, with `--systems` forgotten. */
function withHint(problem: Problem): Problem {
  if (problem.path !== 'system' || problem.hint !== null) return problem;
  return { ...problem, hint: '--systems names a module with your own' };
}

/** `--until`. @throws InputError if it is not within the duration. */
export function parseUntil(until: string | undefined, durationUs: number): number {
  if (until === undefined) return durationUs;
  const us = parseDuration(until);
  if (us === null || us === 0) throw invalidOption('--until', until, 'a duration greater than 0, such as 2m or 1.5s');
  if (us <= durationUs) return us;
  throw new InputError(
    `--until: found ${until}, expected at most the scenario's duration, ${formatDuration(durationUs)}\n  hint: --set duration=${until} makes it longer`,
  );
}
