/** Loads the runs that `run --vary` compares: one for each combination of levels. */
import { formatNumber } from '../sim/base/format.ts';
import { hasLedger } from '../sim/contract/ledger.ts';
import { COMMON_PUBLICATION, COMMON_REQUEST, listCommonOperations } from '../sim/scenario/common-names.ts';
import { Problems } from '../sim/scenario/errors/problem.ts';
import { formatProblems } from '../sim/scenario/load.ts';
import type { Plan } from '../sim/scenario/plan.ts';
import { shareDefaults } from '../sim/scenario/shared-defaults.ts';
import { combineLevels, type Factor, type Level, SCENARIO_FACTOR, toOverride } from '../sim/scenario/vary/factors.ts';
import type { LoadContext } from './context.ts';
import { chooseScenario } from './find.ts';
import { type Edits, loadSource, type Source } from './load.ts';
import { InputError } from './process/errors.ts';
import { readScenario } from './read.ts';
import { isRemoval, listOverridden, nameFactor, parseFactors, readScenarioFactors, type VaryOptions } from './vary.ts';

export interface VariedSource extends Source {
  /** Its levels of the factors that have several. */
  readonly label: string;
  /** Its level of each factor, by the factor's name. */
  readonly levels: Readonly<Record<string, string>>;
}

export interface LoadedExperiment {
  /** The names of the factors that have several levels. */
  readonly factors: readonly string[];
  readonly sources: readonly VariedSource[];
  /** Sentences that name the defaults which were derived once for all runs. */
  readonly defaults: readonly string[];
}

/** More rows fit no screen. */
const MAX_RUNS = 12;

/** @throws InputError with what is wrong, and in which run. */
export async function loadExperiment(
  name: string,
  options: Edits & VaryOptions,
  context: LoadContext,
): Promise<LoadedExperiment> {
  const file = chooseScenario(name, context);
  const factors = readFactors(file, options, context);
  const varied = factors.filter(({ levels }) => levels.length > 1);
  const given = options.set ?? [];
  const warned = new Set<string>();
  const warn = (text: string) => {
    if (!warned.has(text)) context.warn?.(text);
    warned.add(text);
  };
  const combinations = combineLevels(factors);
  // An HTML file stores one text for all runs, so each text gets the data files of all.
  const alternatives = combinations.map((levels) => listOverrides(levels, given));
  const labelOf = (levels: readonly Level[]) =>
    levels.flatMap((level, index) => (varied.includes(factors[index]) ? level.label : [])).join(', ');
  const load = async (levels: readonly Level[], more: readonly string[] = []): Promise<VariedSource> => {
    const label = labelOf(levels);
    const edits = levels.flatMap((level) => level.edits);
    const set = [...listOverrides(levels, given), ...more];
    const seed = edits.some(({ path }) => path === 'seed') ? undefined : options.seed;
    const source = await loadSource(
      file,
      { ...options, seed, set, alternatives, isVaried: varied.length > 0 },
      { ...context, warn },
    ).catch((error: unknown) => {
      if (!(error instanceof InputError)) throw error;
      // A level reaches the scenario as an override, but the user has typed another option.
      const message = error.message.replace(/^--set (\S+):/gm, (whole, path) =>
        factors.some(({ name }) => name === path) ? `--vary ${path}:` : whole,
      );
      throw new InputError(label === '' ? message : `${message}\n  in the run "${label}"`);
    });
    return {
      ...source,
      label,
      levels: Object.fromEntries(factors.map((factor, index) => [factor.name, levels[index].label])),
    };
  };
  const runs = combinations.map((levels) => ({ label: labelOf(levels), paths: listOverridden(given, levels) }));
  for (const text of describeOverridden(runs)) warn(`warning: ${text}\n`);
  const sources: VariedSource[] = [];
  for (const levels of combinations) sources.push(await load(levels));
  const twins = describeTwins(sources);
  if (twins !== null) warn(`warning: ${twins}\n`);
  const plans = sources.map(({ plan }) => plan);
  checkJudges(plans);
  const { overrides, lines } = shareDefaults(plans);
  for (const [index, more] of overrides.entries())
    if (more.length > 0) sources[index] = await load(combinations[index], more);
  return { factors: varied.map((factor) => factor.name), sources, defaults: lines };
}

/** One sentence for each path of `--set` that the levels of some run replace. */
function describeOverridden(runs: readonly { label: string; paths: readonly string[] }[]): readonly string[] {
  return [...new Set(runs.flatMap(({ paths }) => paths))].map((path) => {
    const labels = runs.flatMap(({ label, paths }) => (paths.includes(path) ? `"${label}"` : []));
    if (labels.length === runs.length) return `--set ${path} has no effect, because --vary sets ${path} for each run`;
    const where = `${labels.length === 1 ? 'run' : 'runs'} ${labels.join(', ')}`;
    return `--set ${path} has no effect in the ${where}, because --vary sets ${path} there`;
  });
}

/** Names the first two labels of one run, as when `--set` has removed the entry in which their levels differ. */
function describeTwins(sources: readonly VariedSource[]): string | null {
  const bySettings = Map.groupBy(sources, ({ plan }) => JSON.stringify([plan.seed, plan.rawScenario]));
  const same = bySettings.values().find((group) => group.length > 1);
  return same === undefined ? null : `the runs "${same[0].label}" and "${same[1].label}" have the same settings`;
}

/** The order is that of a study. A named level may repeat edits of `--set` at its end. */
function listOverrides(levels: readonly Level[], given: readonly string[]): readonly string[] {
  const ofLevels = levels.flatMap(({ edits }) => edits.map(toOverride));
  const first = given.filter((text) => !isRemoval(text) && !ofLevels.includes(text));
  return [...first, ...new Set(ofLevels.toReversed()).values().toArray().toReversed(), ...given.filter(isRemoval)];
}

/** In the order of a study's edits: a factor that chooses the system comes first. */
function readFactors(file: string, options: VaryOptions, { env }: LoadContext): readonly Factor[] {
  const written = readScenarioFactors(readScenario(file, env, []), file, options);
  if (!(SCENARIO_FACTOR in written) && options.vary?.some((option) => nameFactor(option) === SCENARIO_FACTOR))
    throw new InputError(
      `--vary ${SCENARIO_FACTOR}: runs side by side share one scenario file\n  hint: the command study compares several files, with the same options`,
    );
  const problems = new Problems(file);
  const factors = parseFactors(written, options.vary ?? [], problems);
  if (!problems.none) throw new InputError(formatProblems(problems.sorted(), ''));
  const count = factors.reduce((product, { levels }) => product * levels.length, 1);
  if (count > MAX_RUNS)
    throw new InputError(
      `--vary: found ${formatNumber(count)} runs, expected at most ${MAX_RUNS}\n  hint: the command study runs any number, with the same options`,
    );
  const setsSystem = ({ levels }: Factor) => levels.some(({ edits }) => edits.some(({ path }) => path === 'system'));
  return factors.toSorted((a, b) => Number(setsSystem(b)) - Number(setsSystem(a)));
}

/** Each judge has its own rules, so only the ledger can rate different systems. */
function checkJudges(plans: readonly Plan[]): void {
  if (new Set(plans.map(({ system }) => system.modification?.base ?? system.name)).size === 1) return;
  if (plans.every(isInLedger)) return;
  throw new InputError(
    `--vary: each system judges its own operations by its own rules, so their shares cannot be compared\n` +
      `  hint: use only \`${COMMON_PUBLICATION}\` and \`${COMMON_REQUEST}\`, as demo/five does; or compare hit rates with the command study`,
  );
}

function isInLedger(plan: Plan): boolean {
  const { system, workload, actions, faultRates } = plan;
  const scripted = [...actions, ...faultRates].filter(({ action }) => action.kind === 'operation');
  return hasLedger(system) && listCommonOperations(plan).length === workload.length + scripted.length;
}
