/** The lowest and the highest run of a study with one cell, for someone who looks for a seed to show. */
import { formatCommand, setOptions } from '../../../sim/report/code.ts';
import type { Measure } from '../../../sim/scenario/language/measures.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { type Scale, valueOrNever } from '../format.ts';
import { toObservation } from '../measures.ts';
import type { CellResult } from '../results.ts';
import { NO_EXPECTATIONS } from '../run.ts';
import { rankedValue } from '../statistics.ts';
import type { LoadedStudy } from './load.ts';

export interface ExtremeRun {
  readonly seed: string;
  /** `5.1 (seed 3)`. */
  readonly text: string;
}

/** The lowest run and the highest; none if all are equal. Among equal runs, the first seed is taken. */
export function findExtremes({ runs }: CellResult, measure: Measure, { factor }: Scale): readonly ExtremeRun[] {
  const ranked = runs.flatMap((run) => {
    const value = rankedValue(toObservation(run, measure));
    return value === null ? [] : { seed: run.seed, value };
  });
  const [lowest, highest] = [1, -1].map((sign) => ranked.toSorted((a, b) => sign * (a.value - b.value))[0]);
  if (lowest === highest) return [];
  return [lowest, highest].map(({ seed, value }) => ({ seed, text: `${valueOrNever(value * factor)} (seed ${seed})` }));
}

/**
 * The command that plays a run of the first cell. If the study has taken its measures from the
 * scenario, the run keeps the scenario's expectations, unless an override has made them invalid.
 */
export function playCommand({ study, sources: [source] }: LoadedStudy, seed: string): string {
  const [{ set, singleRun }] = study.cells;
  const { file, path, text, plan } = source;
  const overrides = set.filter((_, index) => index !== set.lastIndexOf(NO_EXPECTATIONS));
  const systems = new Map([[plan.system.name, plan.system]]);
  const isEnough = study.asked !== undefined && loadScenario(text, { file, systems, overrides }).ok;
  return formatCommand(source, path, '--seed', seed, ...setOptions(isEnough ? overrides : singleRun));
}
