/**
 * Finds the step that last changed what a property reads in the state of a process, at any depth. In
 * a protocol of layers, each step changes some layer, so the fields at the top tell nothing.
 */

import type { Address } from '../../contract/protocol-types.ts';
import { pause, SLICE } from './budget.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import type { Pausable } from './question.ts';
import { isContainer, type Reads } from './read-fields.ts';
import type { Transition } from './state-history.ts';

function differs(before: unknown, after: unknown, reads: Reads): boolean {
  if (Object.is(before, after)) return false;
  if (!isContainer(before) || !isContainer(after)) return true;
  if (reads.hasKeys && Object.keys(before).join() !== Object.keys(after).join()) return true;
  return [...reads.fields].some(([field, inner]) => differs(before[field], after[field], inner));
}

/** Null if the recorded part of the run has no such step. @throws OutOfTime */
export function* findLastChange(
  process: Address,
  reads: Reads,
  runner: CounterfactualRunner,
): Pausable<Transition | null> {
  const isChange = ({ before, after }: Transition) => differs(before, after, reads);
  const kept = runner.transitionsOf(process).findLast(isChange);
  if (kept !== undefined || runner.history.hasAll(process)) return kept ?? null;
  // The history has only the latest transitions, so the others take a replay.
  const steps = runner.replayableSteps;
  if (steps.length === 0) return null;
  const run = runner.goToStep(steps[0]);
  const readState = () => (process < run.world.size ? run.world.process(process).state : undefined);
  let last: Transition | null = null;
  for (const [index, step] of steps.entries()) {
    if (index % SLICE === 0) yield* pause(runner.hasTime);
    const before = readState();
    while (run.events < step.event.number && run.step());
    const transition = { step, before, after: readState() };
    if (before != null && isChange(transition)) last = transition;
  }
  return last;
}
