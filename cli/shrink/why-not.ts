import { type HasTime, runWithin } from '../../sim/hunt/time-limit.ts';
import { Simulation } from '../../sim/index.ts';
import { collectStatistics } from '../../sim/report/metrics.ts';
import { evaluateExpectations } from '../../sim/report/results.ts';
import type { Source } from '../load/load.ts';

/** Why there is nothing to shrink, although an expectation may have failed. @throws OutOfTime */
export function explainNoFailure(
  { plan, file, program }: Source,
  property: string | undefined,
  hasTime: HasTime,
): string {
  const hint = `hint: ${program} hunt ${file} looks for a seed that fails`;
  if (property !== undefined) return `does not violate "${property}", so there is nothing to shrink\n  ${hint}`;
  const simulation = new Simulation(plan);
  runWithin(simulation, plan.durationUs, Infinity, hasTime);
  const failed = evaluateExpectations(simulation, collectStatistics(simulation)).filter(
    ({ result }) => result === 'failed',
  );
  if (failed.length === 0) return `does not fail, so there is nothing to shrink\n  ${hint}`;
  const texts = failed.map(({ text }) => `  ${text}`).join('\n');
  return `fails only in what a small run cannot show, because it depends on the whole run:\n${texts}\n  hint: expect a property that breaks with it`;
}
