/** How `any` was drawn before the correction `drawsAreDisjoint`. */
import { isCorrected } from '../../contract/corrections.ts';
import type { Random } from '../../random/random.ts';
import { hasRest, type Selector, type SelectorTerm } from '../../scenario/selector.ts';
import { type DrawScope, drawDisjoint, sample } from './draws.ts';
import { listMatches } from './matching.ts';

/** Each term was drawn alone. A partition was drawn again only if a side had no process of its own. */
export function drawIndependently(sides: readonly Selector[], scope: DrawScope, random: Random): Selector[] {
  const { population } = scope;
  const terms = sides.flat();
  // Those versions had neither shares nor `of`.
  if (terms.some((term) => term.kind === 'any' && (term.isPercent || term.of)))
    return drawDisjoint(sides, scope, random);
  const drawn = sides.map((side) => side.flatMap((term) => drawDisjoint([[term]], scope, random)[0]));
  if (!scope.sparesRest || !isCorrected(population.plan, 'partitionsSeparate') || areDistinct(drawn, scope))
    return drawn;
  const named = new Set(terms.flatMap((term) => listMatches(term, population)));
  let free = scope.eligible({ kind: 'any', count: 1 }).filter((address) => !named.has(address));
  let waiting = terms.filter(({ kind }) => kind === 'any' || kind === 'rest').length;
  if (free.length < waiting) return drawn;
  const redraw = (term: SelectorTerm): SelectorTerm => {
    if (term.kind !== 'any') return term;
    waiting--;
    const addresses = new Set(sample(free, Math.min(term.count, free.length - waiting), random));
    free = free.filter((address) => !addresses.has(address));
    return { kind: 'drawn', addresses };
  };
  return sides.map((side) => side.map(redraw));
}

function areDistinct(sides: readonly Selector[], { population }: DrawScope): boolean {
  const found = sides.map((side) => new Set(side.flatMap((term) => listMatches(term, population))));
  const internal = population.processes.filter(({ role }) => !population.plan.system.roles[role].isExternal);
  const used = new Set(internal.map(({ address }) => found.findIndex((addresses) => addresses.has(address))));
  return sides.every((side, index) => used.has(index) || (hasRest(side) && used.has(-1)));
}
