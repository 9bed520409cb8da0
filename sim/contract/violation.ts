import type { ProtocolTypes } from './protocol-types.ts';
import type { World } from './world.ts';

/**
 * What the check of a property may return: null, nothing or `true` if it holds, else the violation.
 */
export type CheckResult = Violation | string | boolean | null | undefined;

/** What is wrong with a property, and which processes it concerns. */
export interface Violation {
  /** One sentence: what is wrong, with the names of the processes. */
  readonly message: string;
  /** The processes whose states to show. */
  readonly processes: readonly number[];
  /** The check gave up, for example because it took too long: the property may hold or not. */
  readonly gaveUp?: true;
}

/**
 * Runs the check of a property and normalizes its result; null if the property holds.
 * @throws TypeError if the result is invalid.
 */
export function checkProperty<P extends ProtocolTypes>(
  property: { check(world: World<P>, judgeState: unknown): Violation | null },
  world: World<P>,
  judgeState: unknown,
): Violation | null {
  const finding = property.check(world, judgeState) as CheckResult;
  if (finding === null || finding === undefined || finding === true) return null;
  if (finding === false) return { message: 'it does not hold', processes: [] };
  if (typeof finding === 'string') return { message: finding, processes: [] };
  if (finding instanceof Promise) throw new TypeError('found a promise: a check cannot be async');
  if (typeof finding.message !== 'string')
    throw new TypeError(`found ${JSON.stringify(finding)}, expected null, a text, or an object with a message`);
  return Array.isArray(finding.processes) ? finding : { ...finding, processes: [] };
}
