/** The shipped lessons whose id has changed, by today's id. `archive/README.md` says when to add one. */
import type { ProgressMove } from './moved-progress.ts';

export const MOVES: Readonly<Partial<Record<string, ProgressMove>>> = {};
