/** The cells of a study that differ in only one factor, and how a number of their runs changes among them. */
import { sumOf } from '../../sim/base/collections.ts';
import type { Level } from '../../sim/scenario/vary/factors.ts';
import type { CellResult } from './results.ts';
import type { RunResult } from './run.ts';
import type { Study } from './study.ts';

/** Two numbers differ notably above this ratio. */
export const NOTABLE_RATIO = 1.1;

export interface Sweep {
  readonly factor: number;
  /** At least two, all of one scenario. */
  readonly cells: readonly CellResult[];
  /** The keys on the way to each setting that differs: `network` and `loss` for `network.loss`. */
  readonly keys: ReadonlySet<string>;
}

/** Undefined if the run has no such number. */
export type ReadRun = (run: RunResult) => number | undefined;

export function listSweeps({ factors }: Study, all: readonly CellResult[]): readonly Sweep[] {
  return factors.flatMap(({ levels }, factor) => {
    const keys = listVariedKeys(levels);
    const groups = Map.groupBy(all, ({ cell }) => JSON.stringify([cell.scenario, cell.levels.toSpliced(factor, 1)]));
    return [...groups.values()].flatMap((cells) => (keys.size > 0 && cells.length > 1 ? { factor, cells, keys } : []));
  });
}

/** A level may set a whole map, and may repeat values of the other levels. So this compares single values. */
function listVariedKeys(levels: readonly Level[]): ReadonlySet<string> {
  const flatten = (path: string, value: unknown): (readonly [string, unknown])[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([key, part]) => flatten(`${path}.${key}`, part))
      : [[path, value]];
  const settings = levels.map(({ edits }) => new Map(edits.flatMap(({ path, value }) => flatten(path, value))));
  const paths = [...new Set(settings.flatMap((each) => [...each.keys()]))];
  const varied = paths.filter((path) => settings.some((each) => each.get(path) !== settings[0].get(path)));
  return new Set(varied.flatMap((path) => path.split('.')));
}

export const varies = (sweep: Sweep, keys: readonly string[]) => keys.some((key) => sweep.keys.has(key));

/** NaN if no run has the number. */
export function meanOf({ runs }: CellResult, read: ReadRun): number {
  const values = runs.flatMap((run) => read(run) ?? []);
  return sumOf(values, Number) / values.length;
}

/** The cells with the least and the most, if they differ notably, and no seed has the opposite order. */
export function findRise(cells: readonly CellResult[], read: ReadRun): readonly [CellResult, CellResult] | null {
  const sorted = cells.filter((cell) => meanOf(cell, read) >= 0).sort((a, b) => meanOf(a, read) - meanOf(b, read));
  const [low, high] = [sorted[0], sorted.at(-1)];
  if (high === undefined || meanOf(high, read) <= NOTABLE_RATIO * meanOf(low, read)) return null;
  const bySeed = new Map(low.runs.map((run) => [run.seed, read(run)]));
  return high.runs.some((run) => Number(read(run)) < Number(bySeed.get(run.seed))) ? null : [low, high];
}
