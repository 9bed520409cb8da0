/**
 * `hunt --mutants`: runs each mutant with the seeds that have passed without it, until one fails.
 * All mutants get a seed before any gets the next, so a limit on time treats them alike.
 */
import { escapeLine } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { describeMutant, type Mutant } from '../../sim/tools/hunt/mutants.ts';
import { hangingIndent, type Layout, paragraph } from '../text/layout.ts';

export interface MutantTask {
  readonly mutant: Mutant;
  readonly index: number;
  readonly seed: number;
}

export interface MutantRun extends MutantTask {
  /** The property that failed; null if none did. */
  readonly violated: string | null;
}

export interface MutantResult {
  readonly mutant: string;
  /** How many seeds it ran: up to the one that caught it. */
  readonly seeds: number;
  /** The property that failed, and with which seed; null for a survivor. */
  readonly caught: { readonly property: string; readonly seed: number } | null;
}

export class MutantResults {
  private readonly mutants: readonly Mutant[];
  private readonly seeds: readonly number[];
  private readonly runs: number[];
  private readonly caught: MutantResult['caught'][];

  /** @param seeds ascending. */
  constructor(mutants: readonly Mutant[], seeds: readonly number[]) {
    this.mutants = mutants;
    this.seeds = seeds;
    this.runs = mutants.map(() => 0);
    this.caught = mutants.map(() => null);
  }

  *tasks(): Generator<MutantTask> {
    for (const seed of this.seeds)
      for (const [index, mutant] of this.mutants.entries())
        if (this.caught[index] === null) yield { mutant, index, seed };
  }

  /** Threads end in any order, so the lowest seed counts. */
  add({ index, seed, violated }: MutantRun): void {
    this.runs[index]++;
    if (violated !== null && seed < (this.caught[index]?.seed ?? Infinity))
      this.caught[index] = { property: violated, seed };
  }

  get all(): readonly MutantResult[] {
    return this.mutants.map((mutant, index) => {
      const caught = this.caught[index];
      const seeds = caught === null ? this.runs[index] : this.seeds.indexOf(caught.seed) + 1;
      return { mutant: describeMutant(mutant), seeds, caught };
    });
  }
}

/** `14 of 20 mutants (3 not tried)`. */
export function caughtText(results: readonly MutantResult[]): string {
  const caught = results.filter((result) => result.caught !== null);
  const untried = results.filter(({ seeds }) => seeds === 0).length;
  const rest = untried === 0 ? '' : ` (${formatNumber(untried)} not tried)`;
  return `${formatNumber(caught.length)} of ${counted(results.length, 'mutant')}${rest}`;
}

export function mutantLines(results: readonly MutantResult[], { palette, width }: Layout): readonly string[] {
  const section = (heading: string, chosen: readonly MutantResult[]) => {
    const lines = chosen.flatMap(({ mutant, seeds, caught }) => {
      const text = caught === null ? mutant : `${mutant} (violates "${caught.property}")`;
      return hangingIndent(`${formatNumber(seeds).padStart(6)}  `, escapeLine(text), 2, width);
    });
    return chosen.length === 0 ? [] : ['', palette.heading(heading), ...lines];
  };
  const survivors = results.filter(({ caught, seeds }) => caught === null && seeds > 0);
  const advice = 'A survivor may be harmless, or the hunt lacks the fault or the property that shows its harm.';
  return [
    ...section(
      'Mutants that were caught, after this many seeds',
      results.filter(({ caught }) => caught !== null),
    ),
    ...section('Mutants that survived this many seeds', survivors),
    ...(survivors.length === 0 ? [] : paragraph(advice, 2, width).map(palette.dim)),
    ...section(
      'Mutants that were not tried before the hunt ended',
      results.filter(({ seeds }) => seeds === 0),
    ),
  ];
}
