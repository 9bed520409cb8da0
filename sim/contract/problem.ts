/** What a user's function says about one process. */
import { isVoid, type Violation } from './violation.ts';
import type { ProcessView } from './world.ts';

/** What is wrong with a process, or null. */
// biome-ignore lint/suspicious/noConfusingVoidType: a function with only assertions returns void
export type Problem = string | null | void;

/** @param helper the name of the function that the user has called. */
export function describeProblem(
  { name, address }: Pick<ProcessView, 'name' | 'address'>,
  problem: Problem,
  helper: string,
): Violation | null {
  if (problem === null || isVoid(problem)) return null;
  // A boolean is ambiguous: true may mean "has a problem", or "holds".
  const isBoolean = typeof problem === 'boolean';
  const text = isBoolean ? `gives ${problem}, but ${helper} expects null, or a text that says what is wrong` : problem;
  return { message: `${name} ${text}`, processes: [address] };
}
