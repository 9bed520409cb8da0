/** The cells of a study: combinations of levels, each of which is run many times. */

import { indices } from '../../sim/base/collections.ts';
import { Stream } from '../../sim/random/stream.ts';
import { combineLevels, type Factor, type Level } from '../../sim/scenario/vary/factors.ts';
import type { Design } from './language.ts';

export interface Cell {
  /** One for each factor, in their order. */
  readonly levels: readonly Level[];
}

export function designCells(factors: readonly Factor[], design: Design): readonly Cell[] {
  if (design.kind === 'grid' || factors.length === 0) return combineLevels(factors).map((levels) => ({ levels }));
  const random = new Stream(1);
  const cells = indices(design.cells);
  // A Latin hypercube has one sample in each stratum, in random order (McKay, Beckman and Conover
  // 1979).
  const places = factors.map(() =>
    design.kind === 'random'
      ? cells.map(() => random.double())
      : random.shuffle(cells).map((part) => (part + random.double()) / cells.length),
  );
  return cells.map((cell) => ({ levels: factors.map((factor, index) => factor.levelAt(places[index][cell])) }));
}

/** `period 5s, churn high`. */
export function cellName({ levels }: Cell, factors: readonly Factor[]): string {
  if (levels.length === 0) return 'all runs';
  return levels.map(({ label }, index) => `${factors[index].name} ${label}`).join(', ');
}
