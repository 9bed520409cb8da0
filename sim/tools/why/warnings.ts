/** The report's warnings about settings, for an explanation. */
import { Simulation } from '../../engine/simulation.ts';
import { findWarnings, type Warning } from '../../report/warnings/table.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import type { Pausable } from './question.ts';

const SLICE = 2000;
const MAX_EVENTS = 200_000;

/**
 * The first failure may come before there is enough evidence, so a run with symptoms is played
 * again, and beyond that failure.
 */
export function* findCauseWarnings({ run, plan }: CounterfactualRunner): Pausable<readonly Warning[]> {
  const mayWarn =
    run.spuriousTimeouts.length > 0 ||
    run.counters.countsBytes ||
    plan.processing !== undefined ||
    plan.system.warnings !== undefined;
  if (!mayWarn || run.finished || run.events > MAX_EVENTS / 2 || run.breakdown !== null)
    return findWarnings(run, 'why');
  const whole = new Simulation({ ...plan, expect: [] }, { gauges: false });
  while (whole.events < MAX_EVENTS && whole.runUntil(plan.durationUs, SLICE) === SLICE) yield;
  return findWarnings(whole, 'why');
}
