/**
 * A property that keeps data in a variable of the test carries it from one run into the next, and
 * then fails a correct system. So before `fuzz` blames the system, it looks for such a side effect.
 */
import { checkProperty } from '../../sim/contract/violation.ts';
import type { Property, ProtocolTypes, System } from '../../sim/protocol.ts';
import type { Counterexample } from '../../sim/tools/hunt/counterexamples.ts';
import { runVariation } from '../../sim/tools/hunt/seed.ts';
import type { HuntBase } from '../../sim/tools/hunt/variation/swarm.ts';
import { systemsWith } from './scenario.ts';

/**
 * Repeats the failing run, and the first run of the search if that has passed.
 * @returns what shows that this property of the test has a side effect; null if nothing does.
 */
export function findSideEffect(
  name: string,
  system: System,
  base: HuntBase,
  { firstSeed: seed, failure }: Counterexample,
  firstRun: number,
): string | null {
  const property = system.properties[name];
  let hasTwoAnswers = false;
  const check: typeof property.check = (world, judgeState) => {
    const [first, second] = [0, 1].map(() => checkProperty(property, world, judgeState));
    hasTwoAnswers ||= (first === null) !== (second === null);
    return first;
  };
  const systems = systemsWith({ ...system, properties: { ...system.properties, [name]: { ...property, check } } });
  const repeat = (each: number) => runVariation(base, each, { systems }).failures;
  const repeats = repeat(seed).some(({ property, event }) => property === failure.property && event === failure.event);
  if (hasTwoAnswers) return 'it gave two answers for the same world';
  if (!repeats) return `seed ${seed} did not fail in the same way when it was repeated`;
  if (seed === firstRun) return null;
  if (repeat(firstRun).length > 0) return `seed ${firstRun} had passed, and failed when it was repeated`;
  const table = findOuterTable(property);
  return table && `it reads and changes "${table}", which keeps the data of earlier runs`;
}

/**
 * A table that keeps the first value of each key gives the same answers in each repetition, so only
 * the source shows it. A name that only stands before a member is not declared in the function.
 */
function findOuterTable({ check }: Property<ProtocolTypes>): string | null {
  const code = String(check);
  const writes = code.matchAll(/(?<![.\w])(\w+)(?:\.(?:set|add|push)\(|\[[^\]]*\] *(?:\?\?|\|\|)?=(?!=))/g);
  const has = (name: string, suffix: string) => new RegExp(`(?<![.\\w'"\`])${name}\\b${suffix}`).test(code);
  // A table with the world as its key has one entry for each run.
  const read = String.raw`(\.(get|has|includes|find|some|at)\((?!world\))|\[[^\]]*\](?! *=[^=]))`;
  return [...writes].map(([, name]) => name).find((name) => !has(name, '(?![.[])') && has(name, read)) ?? null;
}

export function describeSideEffect(name: string, evidence: string, { firstSeed, failure }: Counterexample): string {
  return [
    `The property "${name}" seems to have a side effect: ${evidence}.`,
    'A check must depend only on its arguments. To remember something, write the property as { init, observe, check }:',
    'that memory begins anew in each run (see docs/how-to/test-properties.md).',
    `So this failure of seed ${firstSeed} may be no bug of the system: ${failure.message}`,
  ].join('\n');
}
