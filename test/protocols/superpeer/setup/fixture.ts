import { superpeer } from '../../../../protocols/superpeer/index.ts';
import type { Random } from '../../../../sim/index.ts';
import { momentOf } from '../../../support/protocols/scenarios.ts';

/** Draws the first of numbers and the last of a list, and shuffles nothing. */
export const PLAIN = {
  int: () => 0,
  pick: (all: readonly unknown[]) => all.at(-1),
  shuffle: (all: readonly unknown[]) => all,
} as unknown as Random;

export const worldOf = (scenario: string, us = 0) => momentOf(superpeer, `duration: 5s, ${scenario}`, us).world;
