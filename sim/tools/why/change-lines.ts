/**
 * Which of a user's changes to a built-in system run in a step. A change may be deep within the
 * system's handler, so this replays the step and watches the arguments of the change itself.
 */
import { watchReads } from '../../base/watch-reads.ts';
import type { ModifiedConfig, UserCall } from '../../contract/modification.ts';
import { userFrames } from '../../contract/stack-frames.ts';
import type { RunStep } from '../../steps/recorder.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';

export interface ChangesInStep {
  /** By the name of each change: the stack at its last use of an argument, or else that of `modify`. */
  readonly lines: ReadonlyMap<string, readonly string[]>;
  /** The calls of rules, or else of the traced functions that they call. */
  readonly calls: readonly (UserCall & { readonly change: string; readonly frames: readonly string[] })[];
}

export function traceChanges(step: RunStep, runner: CounterfactualRunner): ChangesInStep {
  const lines = new Map<string, readonly string[]>();
  if (step.injection !== undefined || step.event.kind === 'start') return { lines, calls: [] };
  const describers: (() => ChangesInStep['calls'])[] = [];
  let running: object | null = null;
  const callChange: ModifiedConfig['callChange'] = (change, args) => {
    const onUse = () => {
      const frames = running === change ? userFrames(new Error()) : [];
      if (frames.length > 0) lines.set(change.name, frames);
    };
    const caller = running;
    running = change;
    lines.set(change.name, change.frames);
    const { result, listCalls } = change.trace(args.map((each) => watchUses(each, onUse)));
    running = caller;
    const frames = lines.get(change.name) ?? [];
    // Only after the step, because describing an argument would count as its use.
    describers.push(() => listCalls().map((call) => ({ ...call, change: change.name, frames: call.frames ?? frames })));
    return result;
  };
  runner.replayStep({ ...(runner.plan.config as object), callChange }, step);
  return { lines, calls: describers.flatMap((describe) => describe()) };
}

function watchUses(value: unknown, onUse: () => void): unknown {
  if (typeof value !== 'function') return watchReads(value, onUse);
  return (...args: unknown[]) => {
    onUse();
    return value(...args);
  };
}
