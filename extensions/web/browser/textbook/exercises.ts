import { fingersExercise, lookupExercise } from './chord.ts';
import type { Exercise } from './exercise.ts';
import { gridExercise, treeExercise } from './flood.ts';
import { quorumExercise, rumorExercise } from './gossip.ts';

/** In the user's language. */
export const listExercises = (): readonly Exercise[] =>
  [lookupExercise, fingersExercise, treeExercise, gridExercise, rumorExercise, quorumExercise].map((make) => make());
