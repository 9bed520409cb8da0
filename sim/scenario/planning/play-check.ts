/**
 * Loads the scenario with each position of each control, and with each challenge, so that the
 * author sees an error before a student does.
 */

import { type Problem, type Problems, problemText } from '../errors/problem.ts';
import type { Play } from '../play.ts';
import type { Path } from '../syntax/tree.ts';

/** @param problemsWith loads the scenario with overrides. */
export function checkPlay(
  play: Play,
  problemsWith: (overrides: readonly string[]) => readonly Problem[],
  problems: Problems,
): void {
  const loads = (path: Path, overrides: readonly string[]) => {
    const [first] = problemsWith(overrides);
    // Without a file, the text names the setting.
    if (first !== undefined) problems.value(['play', ...path], null, problemText({ ...first, file: '' }), first.hint);
    return first === undefined;
  };
  // A wrong path would be the same error at each position.
  for (const { name, positions } of play.controls)
    positions.every(({ edits }, index) => loads(['controls', name, 'values', index], edits));
  if (!problems.none) return;
  for (const { title, start, goal, solution } of play.challenges) {
    const parts = { start, goal: [...start, goal], solution: [...start, ...solution, goal] };
    Object.entries(parts).every(([key, edits]) => loads(['challenges', title, key], edits));
  }
}
