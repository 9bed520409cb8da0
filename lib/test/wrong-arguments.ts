/** A property that takes its argument for something else fails in any system, so a counterexample would mislead. */
import type { System } from '../../sim/protocol.ts';
import { ABOUT_THE_WORLD, describeMistakenField } from '../../sim/report/expectations/evidence.ts';
import { formatMissingEvidence } from '../../sim/report/expectations/missing-evidence.ts';
import { listMissingFields } from '../../sim/report/expectations/missing-fields.ts';
import { traceReads } from '../../sim/report/expectations/reads.ts';
import type { Simulation } from '../../sim/simulation/simulation.ts';
import type { Counterexample } from '../../sim/tools/hunt/counterexamples.ts';
import { runVariation } from '../../sim/tools/hunt/seed.ts';
import type { HuntBase } from '../../sim/tools/hunt/variation/swarm.ts';
import { systemsWith } from './scenario.ts';

/** The message that blames what this property of the test has read; null if that is sound. */
export function blameReads(name: string, system: System, base: HuntBase, found: Counterexample): string | null {
  const { firstSeed, failure } = found;
  const hasThrown = failure.property !== name;
  let mistake: string | null = null;
  const inspect = (run: Simulation) => {
    mistake ??= findMistake(name, hasThrown, run);
  };
  runVariation(base, firstSeed, { systems: systemsWith(system), inspect });
  if (mistake === null) return null;
  return [
    `The property "${name}" has a mistake: ${mistake}`,
    `So this failure of seed ${firstSeed} may be no bug of the system: ${failure.message}`,
  ].join('\n');
}

/** A property that is false may have found that a state lacks a field. But no bug changes what the world has. */
function findMistake(name: string, hasThrown: boolean, run: Simulation): string | null {
  const field = listMissingFields(name, run).find(
    ({ path, isMistake }) => isMistake && (hasThrown || /^(world|process|record|seen)\./.test(path)),
  );
  if (field !== undefined) return formatMissingEvidence(describeMistakenField(field));
  const { memory, syntax } = run.plan.system.properties[name];
  const readsWorld = [...traceReads(name, run).paths].some((path) => /^world\.(?!recall)/.test(path));
  const takesWorldForMemory = memory !== undefined && Object(syntax?.check).length === 1 && !readsWorld;
  if (takesWorldForMemory) return 'its check has only one parameter. Write check: (world, memory) => …';
  // A loop over the world reads no field.
  return hasThrown && memory === undefined && !readsWorld ? `it has read nothing. ${ABOUT_THE_WORLD}` : null;
}
