/** That a property of a built-in system has become false or true, in plain words and without its name. */
import { CORRECT_RESULTS } from '../../sim/contract/correct-results.ts';
import { findProperty, isBuiltInProperty } from '../../sim/contract/progress.ts';
import { checkProperty, checkPropertyFully } from '../../sim/contract/violation.ts';
import type { Simulation } from '../../sim/index.ts';

/** Undefined in a user's system, and for a property that a user has added, even in place of a built-in one. */
function findClauses(name: string, { plan: { system } }: Simulation) {
  const { properties: clauses = {} } = system.headlines ?? {};
  const isAdded = Object.hasOwn(system.properties, name) && system.properties[name].origin !== 'built-in';
  return isAdded || !Object.hasOwn(clauses, name) ? undefined : clauses[name];
}

/** Whether it is `progress` or `correct results` in a built-in system. */
const isCommon = (name: string, { plan: { system } }: Simulation) =>
  system.headlines !== undefined && isBuiltInProperty(system, name);

/**
 * What is wrong, as a clause. The property must be false now. Undefined if only its name says what it means.
 * @param message that of its violation.
 */
export function describeViolation(name: string, message: string, simulation: Simulation): string | undefined {
  if (isCommon(name, simulation))
    return name === CORRECT_RESULTS ? 'a request has not got a correct result' : 'requests no longer succeed in time';
  const clauses = findClauses(name, simulation);
  if (clauses?.describeDamage === undefined) return clauses && message;
  const { plan, world, judged } = simulation;
  const property = findProperty(plan.system, name);
  // At the end of a run, only the complete check may find it.
  const violation = property && (checkProperty(property, world, judged) ?? checkPropertyFully(property, world, judged));
  return violation ? clauses.describeDamage(violation, world, judged) : message;
}

/** What is so now that the property holds again, as a clause. Undefined if only its name says what it means. */
export function describeRestoration(name: string, simulation: Simulation): string | undefined {
  const clauses = findClauses(name, simulation);
  if (clauses === undefined && !isCommon(name, simulation)) return undefined;
  const { world, judged } = simulation;
  return clauses?.describeRestored?.(world, judged) ?? clauses?.restored ?? 'the violation is over';
}
