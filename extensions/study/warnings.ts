/** The warnings of a study's runs, grouped by cell. They come from the journal, and no run is repeated. */
import { sumOf } from '../../sim/base/collections.ts';
import { counted, formatNumber, formatShare } from '../../sim/base/format.ts';
import { formatWarning } from '../../sim/contract/advice.ts';
import { HIDDEN_STATE } from '../../sim/contract/strictness.ts';
import { WARNINGS, type Warning } from '../../sim/report/warnings/table.ts';
import { type WarnedRuns, WarningTally } from '../../sim/report/warnings/tally.ts';
import { EXPECTATIONS_MET, type Measure } from '../../sim/scenario/language/measures.ts';
import { listRareFaults, MIN_RUNS_WITH_FAULT } from './absent-faults.ts';
import { describeConfounders } from './confounders.ts';
import { explainMissing } from './measures.ts';
import type { CellResult, Results } from './results.ts';
import { areIdentical, createTask } from './run.ts';
import type { Study } from './study.ts';

const MAX_NAMED_CELLS = 4;
/** Cells whose shares of good results differ by this much have not done the same work. */
const NOTABLE_GAP = 0.1;

/** The warnings that concern any of the measures. */
function tallyWarnings({ runs }: Pick<CellResult, 'runs'>, measures: readonly Measure[]): readonly WarnedRuns[] {
  const concerns = ({ metrics }: Warning) =>
    metrics?.some((name) => measures.some((measure) => (measure.metric ?? measure).name === name)) ?? true;
  const tally = new WarningTally();
  for (const run of runs) tally.add(Number(run.seed), (run.warnings ?? []).filter(concerns));
  return tally.all;
}

/** The kinds of warnings that mark a number in a table, a plot or a CSV file. */
export function listMarks(result: Pick<CellResult, 'runs'>, measure: Measure): readonly string[] {
  return [...new Set(tallyWarnings(result, [measure]).map(({ kind }) => kind))];
}

/** What makes the numbers doubtful, in sentences. A terminal shows only the first ones, so the gravest come first. */
export function listWarnings(results: Results): readonly string[] {
  const { measures, warnings } = results.study;
  const cells = results.cells();
  const warned = cells.flatMap((result) =>
    tallyWarnings(result, measures).map((each) => {
      return { ...each, examples: each.examples.map((warning) => fitAdvice(warning, results.study)), result };
    }),
  );
  return [
    ...describeUnrepeatable(results),
    ...describeAborted(results),
    ...describeRareFaults(cells),
    ...describeHiddenFailures(results.study, cells),
    ...results.notes,
    ...warnings,
    ...describeInertFactors(results.study, cells),
    ...describeConfounders(results.study, cells),
    ...mergeNotes([
      ...measures.flatMap((_, index) => explainEmptyCells(results.study, cells, index)),
      ...measures.flatMap((measure, index) => explainCensoredRuns(measure, cells, index)),
      ...measures.flatMap((measure, index) => explainSomeZeros(measure, cells, index)),
    ]),
    ...explainZeroTimes(results.study, cells),
    ...describeUndecided(measures, cells),
    ...mergeNotes(Array.from(Map.groupBy(warned, ({ key }) => key).values(), describeCells)),
  ];
}

/** A warning that may be repeated for other subjects, such as measures. */
interface Note {
  /** Notes with the same cause differ only in their subjects and numbers. */
  readonly cause: string;
  readonly subject: string;
  /** The runs or cells that it concerns, after a space; may be empty. */
  readonly where: string;
  readonly text: string;
}

/** The first note of each cause in full, and the subjects of the others. */
function mergeNotes(notes: readonly Note[]): readonly string[] {
  return Array.from(Map.groupBy(notes, ({ cause }) => cause).values(), ([first, ...others]) => {
    const names = others.map(({ subject, where }) => `"${subject}"${where === first.where ? '' : where}`);
    return names.length === 0 ? first.text : `${first.text} Likewise ${names.join(', ')}.`;
  });
}

/** `"path length" has no value (nodes 8): no lookups have ended.` */
function noteMeasure(subject: string, problem: string, cells: readonly CellResult[], why: string): Note {
  const where = nameCells(cells);
  return { cause: `${problem} ${why}`, subject, where, text: `"${subject}" ${problem}${where}: ${why}.` };
}

function describeUndecided(measures: readonly Measure[], cells: readonly CellResult[]): readonly string[] {
  const count = cells.flatMap(({ runs }) => runs).filter(({ undecided }) => undecided).length;
  if (count === 0 || !measures.includes(EXPECTATIONS_MET)) return [];
  return [`In ${counted(count, 'run')} an expectation was undecided, which counts as not met.`];
}

/** Says why intervals are wide or missing. A single run has none anyway. */
function describeRareFaults(cells: readonly CellResult[]): readonly string[] {
  const affected = cells.filter(({ runs }) => runs.length > 1 && listRareFaults(runs).length > 0);
  if (affected.length === 0) return [];
  const [fault] = listRareFaults(affected[0].runs);
  return [
    `${fault} happened in fewer than ${MIN_RUNS_WITH_FAULT} runs${nameCells(affected)}, so shares have wide intervals, and other numbers have none. Raise its rate, the duration or "repeat", or name its victims.`,
  ];
}

/** A system that fails its requests has short paths, empty queues and few stale entries. */
function describeHiddenFailures({ hiddenShares = [] }: Study, cells: readonly CellResult[]): readonly string[] {
  return hiddenShares.flatMap((name) => {
    const means = cells.flatMap(({ cell, runs }) => {
      const shares = runs.flatMap(({ values }) => values[name] ?? []);
      return shares.length === 0 ? [] : { cell, share: sumOf(shares, (share) => share) / shares.length };
    });
    const [worst, ...others] = means.sort((a, b) => a.share - b.share);
    const best = others.at(-1);
    if (best === undefined || best.share - worst.share < NOTABLE_GAP) return [];
    const [from, to] = [best, worst].map(({ cell, share }) => `${formatShare(share, 1)} (${cell.name})`);
    return `"${name}" falls from ${from} to ${to}. Failures can make other numbers look better, so measure it too.`;
  });
}

/** Equal rows look like a robust system, but often the scenario never reads the setting. */
function describeInertFactors({ factors }: Study, cells: readonly CellResult[]): readonly string[] {
  const bySystem = [...Map.groupBy(cells, ({ cell }) => cell.system)];
  return factors.flatMap(({ name }, factor) => {
    const systems = bySystem.filter(([, own]) => isInert(factor, own)).map(([system]) => system);
    if (systems.length === 0) return [];
    const where = systems.length < bySystem.length ? ` on ${systems.join(' and ')}` : '';
    return `${name} had no effect${where}: with each seed, all its levels gave identical runs. It may not apply to this scenario.`;
  });
}

/** Compares the runs that differ only in the factor. A fingerprint omits contents, so the metrics must agree too. */
function isInert(factor: number, cells: readonly CellResult[]): boolean {
  const all = cells.flatMap(({ cell, runs }) => {
    const otherLevels = JSON.stringify(cell.levels.toSpliced(factor, 1));
    return runs.map((run) => ({ run, level: cell.levels[factor].label, key: `${run.seed} ${otherLevels}` }));
  });
  // A sampled design may draw the same cell twice.
  const groups = [...Map.groupBy(all, ({ key }) => key).values()].filter((group) =>
    group.some(({ level }) => level !== group[0].level),
  );
  return groups.length > 0 && groups.every(([first, ...rest]) => rest.every(({ run }) => areIdentical(run, first.run)));
}

/** For a latency that several systems have in common, a run advises a measure that only its own system has. */
function fitAdvice(warning: Warning, { cells, measures }: Study): Warning {
  const isCommon = measures.some(({ metric }) => metric?.name === warning.subject && metric.operation === undefined);
  if (warning.kind !== 'mixed latency' || !isCommon || cells.every(({ system }) => system === cells[0].system))
    return warning;
  return { ...warning, remedy: 'Only a study of one system can leave them out.' };
}

function describeUnrepeatable(results: Results): readonly string[] {
  const run = results.runs().find(({ unrepeatable }) => unrepeatable);
  if (run === undefined) return [];
  const outside =
    'If your code reads a file or the environment, and that has changed, restart any workers. The same command makes all runs again.';
  return [
    `No result can be trusted: a run with seed ${run.seed} was different when it was repeated. ${HIDDEN_STATE} ${outside}`,
  ];
}

/** Runs that need more memory may differ from the others, so the means of their cells may be biased. */
function describeAborted(results: Results): readonly string[] {
  if (results.aborted.size === 0) return [];
  const runs = results.missing().flatMap(({ run }) => results.aborted.get(run) ?? []);
  const isAffected = ({ cell }: CellResult) => runs.some(({ run, seed }) => createTask(cell, seed).run === run);
  return runs.slice(0, 1).map(({ seed, broke }) => {
    const what = `${counted(runs.length, 'run')} could not finish${nameCells(results.cells().filter(isAffected))}`;
    return `${what}, and the table leaves ${runs.length === 1 ? 'it' : 'them'} out. The same command tries again. With seed ${seed}: ${broke}`;
  });
}

/** Why a measure has no value, or lacks the distribution that the study plots. */
function explainEmptyCells({ measures, distributions }: Study, cells: readonly CellResult[], index: number): Note[] {
  const measure = measures[index];
  const form = distributions.find((each) => each.measure === measure)?.form;
  const lacksDistribution = ({ runs }: CellResult) =>
    form !== undefined && runs.every((run) => run.distributions?.[measure.key ?? measure.name] === undefined);
  const empty = cells.filter(
    (cell) => cell.runs.length > 0 && (cell.estimates[index]?.mean == null || lacksDistribution(cell)),
  );
  // Without its time, a reason is the same in each cell.
  const explain = ({ runs }: CellResult) =>
    explainMissing(runs[0], measure)?.replace(/^there is no value: | since \S+$/g, '') ?? null;
  return [...Map.groupBy(empty, explain)].flatMap(([why, same]) =>
    why === null ? [] : noteMeasure(measure.name, `has no ${form ?? 'value'}`, same, why),
  );
}

/** If other runs of the cell have a value. A longer run may not help here. */
function explainCensoredRuns({ name, metric }: Measure, cells: readonly CellResult[], index: number): Note[] {
  const mixed = cells.filter(({ estimates }) => estimates[index]?.unended && estimates[index].mean !== null);
  if (metric?.ifUnended === undefined || mixed.length === 0) return [];
  return [noteMeasure(name, 'is censored in some runs', mixed, metric.ifUnended)];
}

/** In some runs, a fault may hit a server that nobody uses. Their zeros make the repair look faster. */
function explainSomeZeros({ name, metric }: Measure, cells: readonly CellResult[], index: number): Note[] {
  const mixed = cells.filter(({ estimates }) => estimates[index]?.min === 0 && estimates[index].max > 0);
  if (metric?.watches === undefined || mixed.length === 0) return [];
  return [noteMeasure(name, 'is 0 in some runs', mixed, 'there the property held already, which lowers the mean')];
}

/** A system that has recovered before a restart, or before a partition ends, seems to have needed no time. */
function explainZeroTimes({ measures }: Study, cells: readonly CellResult[]): readonly string[] {
  const listZeros = ({ estimates }: CellResult) =>
    measures.flatMap(({ metric }, index) => (metric?.watches && estimates[index]?.max === 0 ? metric.name : []));
  const instant = cells.filter((cell) => listZeros(cell).length > 0);
  if (instant.length === 0) return [];
  const late = instant.filter((cell) =>
    cell.runs.some(({ conditions }) => listZeros(cell).some((name) => conditions?.brokenAfterFault?.includes(name))),
  );
  const meaning = `A time of 0${nameCells(instant)} means that the property held already when the time began, and stayed true.`;
  if (late.length === 0) return [meaning];
  return [
    `${meaning} It had been repaired before${late.length < instant.length ? nameCells(late) : ''}: a restart or the end of a pause or partition also counts as "the last fault". To time that repair, measure "time until", and begin its deadline at the first fault, as in "stable within 1m of 20s".`,
  ];
}

/** ` (nodes 8; nodes 16)`; empty if the study varies nothing. */
function nameCells(cells: readonly CellResult[]): string {
  if (cells[0].cell.levels.length === 0) return '';
  return ` (${cells.length > MAX_NAMED_CELLS ? counted(cells.length, 'cell') : cells.map(({ cell }) => cell.name).join('; ')})`;
}

/** Quotes the last of the cells with the most warned runs, since levels usually grow harsher. */
function describeCells(cells: readonly (WarnedRuns & { readonly result: CellResult })[]): Note {
  const { key, kind, seed, examples, result } = cells.reduce((worst, each) => (each.runs >= worst.runs ? each : worst));
  const warned = formatNumber(sumOf(cells, ({ runs }) => runs));
  const all = counted(
    sumOf(cells, (each) => each.result.runs.length),
    'run',
  );
  const where = ` in ${warned} of ${all}${nameCells(cells.map((each) => each.result))}`;
  const example = cells.length === 1 ? `seed ${seed}` : `${result.cell.name}, seed ${seed}`;
  const [{ subject, remedy }] = examples;
  // Within a kind, the remedy tells the causes apart. That of a mixed latency only names its subject's counterpart.
  const cause = kind === 'mixed latency' ? kind : JSON.stringify([kind, remedy]);
  const isRepeatable = WARNINGS[kind]?.topic === 'metric' || kind === 'overdue';
  const text = `${kind}${where}. With ${example}: ${examples.map(formatWarning).join(' ')}`;
  return { cause: isRepeatable ? cause : key, subject, where, text };
}
