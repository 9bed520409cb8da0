/** Compares the results of a study with the published ones. */
import type { PublishedValue } from './published.ts';
import type { CellResult, Results } from './results.ts';

export interface Comparison {
  readonly result: CellResult;
  /** An index. */
  readonly measure: number;
  readonly published: PublishedValue;
  /** Null if the study does not say what counts as the same. */
  readonly isSame: boolean | null;
}

export function compareWithPublished(results: Results): readonly Comparison[] {
  return results.cells().flatMap((result) =>
    result.cell.published.flatMap((published, measure) => {
      if (published === null) return [];
      const mean = result.estimates[measure]?.mean ?? null;
      return { result, measure, published, isSame: isWithin(mean, published) };
    }),
  );
}

/** A missing mean is outside every band. */
export function isWithin(mean: number | null, { band }: PublishedValue): boolean | null {
  if (band === null) return null;
  return mean !== null && mean >= band[0] && mean <= band[1];
}
