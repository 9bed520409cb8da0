/**
 * The faults and the churn that all cells of a study have. They are easy to forget, but affect each
 * number: a crash that halves the capacity makes a moderate load look like an overload.
 */
import { dequal } from 'dequal';
import { stringify } from 'yaml';
import { isFault } from '../../sim/faults/kinds.ts';
import { parseRawScenario } from '../../sim/scenario/load.ts';
import { asRawMap, entriesOf, type RawMap } from '../../sim/scenario/syntax/raw.ts';
import type { BaseScenario } from './cell-plan.ts';
import type { Cell } from './cells.ts';

/** A cell with the index of its scenario, and all its overrides. */
type EditedCell = Cell & { readonly scenario: number; readonly set: readonly string[] };

export interface SharedFaults {
  /** As the scenario writes them: `{ at: 20s, crash: n1 }`. */
  readonly entries: readonly string[];
  /** The overrides that remove them. Later entries come first, since a removal moves those after it. */
  readonly removal: readonly string[];
}

/** The keys of a scenario that may have faults, and whether one of their entries is one. */
const KEYS: Readonly<Record<string, (entry: RawMap) => boolean>> = {
  faults: () => true,
  script: (entry) => Object.keys(entry).some((kind) => isFault({ kind })),
  churn: () => true,
};

/** Undefined if there are none, or if the study compares nothing. */
export function findSharedFaults(
  cells: readonly EditedCell[],
  bases: readonly BaseScenario[],
): SharedFaults | undefined {
  if (cells.length < 2) return undefined;
  const scenarios = cells.map(({ scenario, set }) => {
    const raw = parseRawScenario(bases[scenario].text, { file: bases[scenario].file, overrides: set });
    return asRawMap(raw.ok ? raw.scenario : {});
  });
  // The levels apply after `--set`, so it cannot remove what they write.
  const isVaried = (key: string) =>
    cells.some(({ levels }) => levels.some(({ edits }) => edits.some(({ path }) => path === key)));
  const found = Object.keys(KEYS).flatMap((key) => (isVaried(key) ? [] : findUnder(key, scenarios)));
  if (found.length === 0) return undefined;
  return { entries: found.flatMap(({ entries }) => entries), removal: found.flatMap(({ removal }) => removal) };
}

function findUnder(key: string, scenarios: readonly RawMap[]): SharedFaults | [] {
  const lists = scenarios.map((scenario) => entriesOf(scenario, key));
  const shared = [...lists[0].entries()].filter(
    ([index, entry]) => KEYS[key](entry) && lists.every((list) => dequal(list[index], entry)),
  );
  if (shared.length === 0) return [];
  const isWhole = lists.every(({ length }) => length === shared.length);
  const format = (entry: RawMap) => stringify(entry, { collectionStyle: 'flow', lineWidth: 0 }).trim();
  return {
    entries: shared.map(([, entry]) => (key === 'churn' ? `churn ${format(entry)}` : format(entry))),
    removal: isWhole ? [`${key}=[]`] : shared.map(([index]) => `${key}.${index}=`).reverse(),
  };
}
