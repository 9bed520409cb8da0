/** Builds the cells of a study: for each point of its design and each scenario, what the runs set and measure. */
import type { Problems } from '../../sim/scenario/errors/problem.ts';
import { EXPECTATIONS_MET, type Measure } from '../../sim/scenario/language/measures.ts';
import { durationText } from '../../sim/scenario/language/quantities.ts';
import { measuredTime } from '../../sim/scenario/measured.ts';
import type { Plan } from '../../sim/scenario/plan.ts';
import { shareDefaults } from '../../sim/scenario/shared-defaults.ts';
import type { RawMap } from '../../sim/scenario/syntax/raw.ts';
import { type Edit, type Factor, removesEntry, toOverride } from '../../sim/scenario/vary/factors.ts';
import { type BaseScenario, type EditedScenario, loadCellPlan, selectValid } from './cell-plan.ts';
import { type Cell, cellName, designCells } from './cells.ts';
import type { Measured } from './chosen-measures.ts';
import { compareConditions } from './fairness.ts';
import type { StudySettings } from './language.ts';
import type { indexPublished, PublishedValue } from './published.ts';
import { buildRequests, type Requests, requestOverrides, selectExpectations } from './requests.ts';
import { hashOfScenario } from './run.ts';
import { listStandIns } from './stand-ins.ts';

export interface StudyCell extends Cell {
  /** `period 5s, churn high`. */
  readonly name: string;
  /** The index of its scenario. */
  readonly scenario: number;
  /** The name of that scenario's system. */
  readonly system: string;
  /** The edits of the scenario, as for `--set`. */
  readonly set: readonly string[];
  /** See `RunTask`. */
  readonly measure?: Requests | undefined;
  /** The edits for a single run that shows the measures of this cell. */
  readonly singleRun: readonly string[];
  /** A hash of the edited scenario, without its comments and its seed. */
  readonly hash: string;
  /** The end of the warm-up. */
  readonly measuredFromUs: number;
  /** Infinity for the end of the run. */
  readonly measuredUntilUs: number;
  /** The times of the series; none without `every`. */
  readonly timesUs: readonly number[];
  /** One for each measure; null where the study has none. */
  readonly published: readonly (PublishedValue | null)[];
}

/** A scenario with the edits of `set` that all of its cells have. */
type EditedBase = BaseScenario & { readonly edits: readonly Edit[]; readonly expectations: readonly RawMap[] };

interface CellParts {
  /** The factors of `vary`. */
  readonly varied: readonly Factor[];
  readonly scenarios: Factor | null;
  /** For each scenario. */
  readonly measured: readonly Measured[];
  readonly publishedFor: ReturnType<typeof indexPublished>;
}

/** The cells, the defaults that they share, and warnings about unequal conditions. Null if problems were added. */
export function buildCells(
  settings: StudySettings,
  bases: readonly EditedBase[],
  parts: CellParts,
  problems: Problems,
) {
  const { varied, scenarios, measured, publishedFor } = parts;
  const factors = varied.concat(scenarios ?? []);
  const labels = listLabels(scenarios);
  const plans: Plan[] = [];
  /** By condition: a warning about the first cells in which it differs. */
  const unequal = new Map<string, string>();
  // Each scenario runs at every point of the design, also of a random one.
  const points = [...designCells(varied, settings.design)].map((point) =>
    bases.map((base, scenario) => {
      const own = scenarios?.levels[scenario];
      const ofLevels = point.levels.flatMap((level) => level.edits);
      const isJudged = measured[scenario].measures.includes(EXPECTATIONS_MET) || ofLevels.some(editsExpectations);
      const edits = [
        ...base.edits.filter((each) => !removesEntry(each)),
        ...(isJudged ? [] : [DROP_EXPECTATIONS]),
        ...measurementEdits(settings),
        ...ofLevels,
        // A removal moves the later entries, whose indices the factors may name.
        ...base.edits.filter(removesEntry),
      ];
      return { cell: own === undefined ? point : { levels: [...point.levels, own] }, base, edits, label: own?.label };
    }),
  );
  for (const point of points) {
    for (const edited of point) {
      const plan = loadCellPlan(edited, points, problems);
      // The other cells probably have the same error.
      if (plan === null) return null;
      plans.push(plan);
    }
    for (const [condition, text] of compareConditions(
      labels,
      plans.slice(-point.length),
      typeof settings.scenario === 'string',
    ))
      if (!unequal.has(condition)) unequal.set(condition, text);
  }
  const { overrides, lines } = shareDefaults(plans);
  const cells = points.flat().map((edited, index): StudyCell => {
    const { cell } = edited;
    const scenario = index % bases.length;
    const runs = describeRuns(plans[index], edited, overrides[index], measured[scenario]);
    return { ...cell, ...runs, scenario, name: cellName(cell, factors), published: publishedFor(cell) };
  });
  return { cells, unequal: [...unequal.values()], derivedDefaults: lines };
}

export const listLabels = (factor: Factor | null) => factor?.levels.map(({ label }) => label) ?? [];

/** What the runs of a cell set and measure. @param defaults the overrides for the study's derived defaults. */
function describeRuns(
  plan: Plan,
  cell: EditedScenario & { readonly base: EditedBase },
  defaults: readonly string[],
  measured: Measured,
) {
  const { base, edits } = cell;
  const { measures } = measured;
  const isJudged = !edits.includes(DROP_EXPECTATIONS);
  const listNeeded = (each: Measure) => (isJudged ? [] : selectExpectations(each, base.expectations, plan));
  const valid = selectValid(cell, [...new Set(measures.flatMap(listNeeded))]);
  const listKept = (each: Measure) => selectExpectations(each, valid, plan);
  const needsStandIn = (each: Measure) => listKept(each).length < listNeeded(each).length;
  const set = [...edits.map(toOverride), ...defaults];
  const { fromUs: measuredFromUs, untilUs: measuredUntilUs } = measuredTime(plan);
  return {
    set,
    measure: buildRequests(measured, plan, (each) => [
      ...(needsStandIn(each) ? listStandIns(each, measures, base.plan) : []),
      ...listKept(each),
    ]),
    singleRun: [...set, ...requestOverrides(buildRequests(measured, plan, listKept))],
    hash: hashOfScenario(base.text, set) ?? '',
    system: plan.system.name,
    measuredFromUs,
    measuredUntilUs,
    timesUs: plan.measure?.periods.map(({ untilUs }) => untilUs) ?? [],
  };
}

/** Most studies ask how much, not whether expectations hold: without them a run takes half the time. */
const DROP_EXPECTATIONS: Edit = { path: 'expect', value: null, at: ['measure'] };

const editsExpectations = ({ path }: Edit) => path.split('.')[0] === 'expect';

function measurementEdits({ 'warm-up': warmUpUs, measure }: StudySettings): readonly Edit[] {
  return [
    ...(warmUpUs === undefined ? [] : [{ path: 'measure.from', value: durationText(warmUpUs), at: ['warm-up'] }]),
    ...(['from', 'until', 'every'] as const).flatMap((key) => {
      const us = measure[key];
      return us === undefined ? [] : { path: `measure.${key}`, value: durationText(us), at: ['measure', key] };
    }),
  ];
}
