/** What a study measures and plots: resolves the names in its `measure`, `published` and `plot`. */
import type { Problems } from '../../sim/scenario/errors/problem.ts';
import { availableMeasures, type Measure } from '../../sim/scenario/language/measures.ts';
import type { Plan } from '../../sim/scenario/plan.ts';
import { reportUnknownMeasure } from '../../sim/scenario/recovery/measures.ts';
import { describeMetrics } from '../../sim/scenario/recovery/usage.ts';
import { treeAt } from '../../sim/scenario/syntax/tree.ts';
import type { StudySettings } from './language.ts';
import { listWindowMeasures, shareNamed } from './measures.ts';
import type { MeasureReference } from './published.ts';

export interface Measured {
  readonly measures: readonly Measure[];
  readonly distributions: readonly PlottedDistribution[];
}

/** `lookups latency cdf`. Its mean is among the study's measures. */
export interface PlottedDistribution {
  readonly measure: Measure;
  readonly form: 'histogram' | 'cdf';
}

/** Factors are indices. */
export interface Plot {
  readonly x: number;
  readonly y: Measure;
  readonly lines: number | null;
  /** Whether the vertical axes are logarithmic. */
  readonly isLogarithmic: boolean;
  /** The same for the horizontal axes. A factor with words or a level of 0 keeps its usual axis. */
  readonly isXLogarithmic: boolean;
}

/** Those that the study names, also in its table of published values and for the plot. */
export function measuresFor(
  { measure, plot, scenario }: StudySettings,
  inTable: readonly MeasureReference[],
  defaults: readonly string[],
  plan: Plan,
  problems: Problems,
): Measured {
  const known = availableMeasures(plan.system);
  const isMap = problems.root !== null && treeAt(problems.root, ['measure'])?.kind === 'map';
  const list = isMap ? ['measure', 'metrics'] : ['measure'];
  const distributions = new Map<string, PlottedDistribution>();
  const asked = [measure.metrics ?? defaults].flat().map((name, index) => {
    const plotted = parseDistributionName(name, known);
    if (plotted !== null) distributions.set(name, plotted);
    return { name: plotted?.measure.name ?? name, at: [...list, index] };
  });
  const inPlot = plot.y === undefined ? [] : [{ name: plot.y, at: ['plot', 'y'] }];
  const names = [...asked, ...inTable, ...inPlot].filter(
    ({ name }, index, all) => all.findIndex((each) => each.name === name) === index,
  );
  const why =
    typeof scenario === 'string'
      ? 'the scenario has no workload, and expects no metric or deadline'
      : 'the workloads have no metric in common';
  if (names.length === 0)
    problems.value([], null, `say what to \`measure\`: ${why}`, null, describeMetrics(plan.system));
  const measures = names.flatMap(({ name, at }) => {
    const found =
      known.get(name) ?? shareNamed(name, known) ?? listWindowMeasures(plan).find((each) => each.name === name);
    if (found !== undefined) return found;
    reportUnknownMeasure(name, at, plan.system, problems);
    return [];
  });
  return { measures, distributions: [...distributions.values()] };
}

function parseDistributionName(name: string, known: ReadonlyMap<string, Measure>): PlottedDistribution | null {
  const [, of, form] = /^(.+) (histogram|cdf|CDF)$/.exec(name) ?? [];
  const measure = known.get(of);
  if (measure === undefined || known.has(name) || !known.has(`${of} mean`)) return null;
  return { measure, form: form === 'histogram' ? form : 'cdf' };
}

export function resolvePlot(
  written: StudySettings['plot'],
  factors: readonly string[],
  measures: readonly Measure[],
  problems: Problems,
): Plot {
  const factor = (key: 'x' | 'lines', name: string) => {
    if (name === 'time' && !factors.includes(name))
      problems.value(['plot', key], '"time"', 'a factor', 'measure: { every: 10s } adds plots over time');
    else if (!factors.includes(name)) problems.unknown(['plot', key], 'factor', name, factors);
    return factors.indexOf(name);
  };
  const x = written.x === undefined ? 0 : factor('x', written.x);
  const others = factors.flatMap((_, index) => (index === x ? [] : [index]));
  const lines = written.lines === undefined ? (others[0] ?? null) : factor('lines', written.lines);
  const y = measures.find(({ name }) => name === written.y) ?? measures[0];
  return { x, y, lines, isLogarithmic: written.scale.y === 'log', isXLogarithmic: written.scale.x === 'log' };
}

/** Those under `measure`, which come first among the measures. Otherwise that of the plot, or the published ones. */
export function listNamed(
  { measure, plot }: StudySettings,
  measures: readonly Measure[],
  usesDefaults: boolean,
): string[] {
  if (usesDefaults) return plot.y === undefined ? [] : [plot.y];
  const count = measure.metrics === undefined ? measures.length : new Set([measure.metrics].flat()).size;
  return measures.slice(0, count).map(({ name }) => name);
}
