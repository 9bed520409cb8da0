/** That a property of a built-in system has become false or true, in plain words and without its name. */
import { CORRECT_RESULTS } from '../../sim/contract/correct-results.ts';
import { findProperty, isBuiltInProperty } from '../../sim/contract/progress.ts';
import { checkProperty, checkPropertyFully } from '../../sim/contract/violation.ts';
import type { Simulation } from '../../sim/index.ts';

/** Undefined in a user's system, and for a property that a user has added, even in place of a built-in one. */
function findBuiltIn(name: string, { plan: { system } }: Simulation) {
  const property = findProperty(system, name);
  return system.builtIn && property?.origin === 'built-in' ? property : undefined;
}

/** Whether it is `progress` or `correct results` in a built-in system. */
const isCommon = (name: string, { plan: { system } }: Simulation) =>
  system.builtIn !== undefined && isBuiltInProperty(system, name);

/**
 * What is wrong, as a clause. The property must be false now. Undefined if only its name says what it means.
 * @param message that of its violation.
 */
export function describeViolation(name: string, message: string, simulation: Simulation): string | undefined {
  if (isCommon(name, simulation))
    return name === CORRECT_RESULTS ? 'a request has not got a correct result' : 'requests no longer succeed in time';
  const property = findBuiltIn(name, simulation);
  if (property?.describeDamage === undefined) return property && message;
  const { world, judged } = simulation;
  // At the end of a run, only the complete check may find it.
  const violation = checkProperty(property, world, judged) ?? checkPropertyFully(property, world, judged);
  return violation ? property.describeDamage(violation, world, judged) : message;
}

/** What is so now that the property holds again, as a clause. Undefined if only its name says what it means. */
export function describeRestoration(name: string, simulation: Simulation): string | undefined {
  const property = findBuiltIn(name, simulation);
  if (property === undefined && !isCommon(name, simulation)) return undefined;
  const { restored = 'the violation is over' } = property ?? {};
  return typeof restored === 'string' ? restored : restored(simulation.world, simulation.judged);
}

/** Said of a property that may be false for a while. */
export function notTrueText({ timeUs }: { readonly timeUs: number }): string {
  return timeUs === 0 ? 'does not hold yet' : 'is temporarily false';
}
