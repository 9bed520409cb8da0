/**
 * Where a state machine handles an input, even if it has no effect. Handlers are pure, so this calls
 * the handler once more and takes the stack at its last read of the state. That is the line that
 * makes the next state, or the condition that ignores the input.
 */
import { watchReads } from '../../base/watch-reads.ts';
import { startOf, stepOf } from '../../contract/context.ts';
import type { Machine } from '../../contract/machine.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import { userFrames } from '../../contract/stack-frames.ts';
import type { ProcessRecord } from '../../engine/processes/process-record.ts';
import type { RunStep } from '../../steps/recorder.ts';
import { findDifferences } from '../compare/differences.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';

/** Reads by Peerscope's own helpers may follow the last read by the user's code. */
const MAX_KEPT_READS = 40;

/** The frames of the user's code, innermost first; none if it reads neither state nor input. */
export function locateHandler(
  machine: Machine<ProtocolTypes>,
  self: Address,
  step: RunStep,
  runner: CounterfactualRunner,
): readonly string[] {
  const { world } = runner.goToStep(step);
  if (self >= world.size) return [];
  const { state, boot, durable } = world.process(self) as ProcessRecord;
  const [ofState, ofInput]: Error[][] = [[], []];
  const watch = <T>(value: T, reads: Error[]) =>
    watchReads(value, () => reads.push(new Error()) > MAX_KEPT_READS && reads.shift());
  // With other draws than the run's, the handler could take another branch. So a draw ends it.
  const random = new Proxy({}, { get: () => void ofInput.push(new Error()) }) as never;
  const around = { self, nowUs: step.event.timeUs, config: runner.plan.config, random };
  const fact = step.facts.find((each) => each.what === 'input' && each.process === self);
  try {
    if (fact?.what === 'input') {
      stepOf(machine, watch(state, ofState), watch(fact.input, ofInput), around);
      // A skewed clock or a full disk may have led the run into another branch.
      const { after = state } = runner.history.at(step, self) ?? {};
      if (findDifferences(stepOf(machine, state, fact.input, around).state, after, 1).length > 0) return [];
    } else if (!world.alive(self)) startOf(machine, watch(boot, ofInput), watch(durable, ofState), around);
  } catch {
    // The reads before a draw or an exception still count.
  }
  for (const read of [...ofInput, ...ofState].reverse()) {
    const frames = userFrames(read);
    if (frames.length > 0) return frames;
  }
  return [];
}
