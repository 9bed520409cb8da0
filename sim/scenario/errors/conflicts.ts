/**
 * Settings may depend on each other, as a timeout does on a period. The remedy for one conflict can
 * cause the next, and each cell of a study may have its own. One error should cover them all.
 */
import { shellQuote } from '../../base/escape.ts';
import { pathOf } from '../play.ts';
import type { Problem } from './problem.ts';

/** A scenario with its overrides, or a cell of a study. */
export interface Combination {
  /** Where a conflict occurs, as the beginning of a note: `in the cell healthEvery=1s`. */
  readonly where: string;
  /** The paths that the user has chosen on purpose. No remedy changes them. */
  readonly fixed: readonly string[];
  /** Its problems with these further overrides. */
  load(overrides: readonly string[]): readonly Problem[];
}

/** Remedies that contradict each other would never end. */
const MAX_REMEDIES = 50;

/** The first conflict with a hint whose overrides make all combinations valid, and a note for each other conflict. */
export function withRemedy(first: Problem, combinations: readonly Combination[]): Problem {
  /** By path: the override, and the settings of the conflict that it resolves. */
  const chosen = new Map<string, { readonly override: string; readonly conflict: string }>();
  const listOverrides = () => Array.from(chosen.values(), ({ override }) => override);
  const notes: string[] = [];
  let [index, valid, changes] = [0, 0, 0];
  // A remedy for one combination may break another, so all of them must load in a row.
  while (valid < combinations.length) {
    const { where, fixed, load } = combinations[index];
    const [problem] = load(listOverrides());
    if (problem === undefined) {
      [index, valid] = [(index + 1) % combinations.length, valid + 1];
      continue;
    }
    const { remedies = [], path, expected } = problem;
    const conflict = remedies.map(pathOf).join();
    const isFree = (each: string) =>
      !fixed.some((above) => `${each}.`.startsWith(`${above}.`)) &&
      (chosen.get(each)?.conflict ?? conflict) === conflict;
    const override = remedies.find((each) => isFree(pathOf(each)));
    if (override === undefined || changes === MAX_REMEDIES) return { ...first, hint: null, notes: [] };
    if (changes > 0 && !chosen.has(pathOf(override))) notes.push(`${where}, ${path}: ${expected}`);
    chosen.set(pathOf(override), { override, conflict });
    [valid, changes] = [0, changes + 1];
  }
  return { ...first, hint: `add --set ${listOverrides().map(shellQuote).join(' --set ')}`, notes };
}
