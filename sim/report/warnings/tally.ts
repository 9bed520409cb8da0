/** Counts the warnings of many runs, for a search or a cell of a study. */
import { type Warning, type WarningKind, warningKey } from './table.ts';

/** The runs that have warnings with one key. */
export interface WarnedRuns {
  readonly key: string;
  readonly kind: WarningKind;
  readonly runs: number;
  /** The lowest seed of these runs, and its warnings with this key. */
  readonly seed: number;
  readonly examples: readonly Warning[];
}

/** The order of the runs does not change the result. */
export class WarningTally {
  private readonly byKey = new Map<string, WarnedRuns>();

  add(seed: number, warnings: readonly Warning[]): void {
    for (const [key, examples] of Map.groupBy(warnings, warningKey)) {
      const known = this.byKey.get(key);
      const first = known === undefined || seed < known.seed ? { key, kind: examples[0].kind, seed, examples } : known;
      this.byKey.set(key, { ...first, runs: (known?.runs ?? 0) + 1 });
    }
  }

  /** Sorted by key. */
  get all(): readonly WarnedRuns[] {
    return [...this.byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  }
}
