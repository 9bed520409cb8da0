/**
 * Warnings about settings that do not suit the size, latency, loss or load of a run. Each names a
 * remedy. They are valid at any moment, so the UIs and `why` show them too.
 */
import { sumOf } from '../../base/collections.ts';
import type { Simulation } from '../../engine/simulation.ts';
import { type OperationsReport, operationsReport } from '../operations.ts';
import { saturationWarnings } from './saturation.ts';
import { timeoutWarnings } from './timeouts.ts';

/** With more bad results than this, weaker symptoms get a warning too. */
const MAX_BAD_SHARE = 0.02;

/** @param operations of this moment, if the caller has them already. */
export function tuningWarnings(simulation: Simulation, operations?: readonly OperationsReport[]): readonly string[] {
  const { plan, breakdown, saturatedLinks, spuriousTimeouts } = simulation;
  const hasSymptoms = saturatedLinks.length + spuriousTimeouts.length > 0;
  const isHarmed = hasSymptoms && hasBadResults(operations ?? operationsReport(simulation));
  const saturated = saturationWarnings(simulation, isHarmed);
  // A full queue makes everything slow, and no other setting helps.
  const general = [
    ...saturated,
    ...timeoutWarnings(simulation, saturated.length > 0 ? [] : spuriousTimeouts, isHarmed),
  ];
  // What the system itself would notice may be a mere consequence.
  return general.length > 0 || breakdown !== null ? general : (plan.system.warnings?.(simulation.summary()) ?? []);
}

function hasBadResults(operations: readonly OperationsReport[]): boolean {
  return operations.some(({ verdicts }) => {
    const bad = sumOf(verdicts, ({ verdict, good, count }) => (good || verdict === 'aborted' ? 0 : count));
    return bad > MAX_BAD_SHARE * sumOf(verdicts, ({ count }) => count);
  });
}
