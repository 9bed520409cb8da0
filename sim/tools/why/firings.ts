/** An aimed fault is armed by an event of the scenario, and fires later, in the step of a process. */

import { arrivalEventOf, isFiring, type RunStep } from '../../steps/recorder.ts';
import type { ExplainedStep } from './question.ts';

export interface Firing {
  readonly step: RunStep;
  /** For a fault that delays or duplicates a message: its late arrival. */
  readonly arrival: RunStep | undefined;
}

/** Those of the faults that this step armed. */
export function findFirings({ step: arming, fact }: ExplainedStep, steps: readonly RunStep[]): readonly Firing[] {
  if (fact.what !== 'fault' || fact.changed > 0) return [];
  return steps.flatMap((step) =>
    step.facts
      .filter(isFiring)
      .filter(({ armedInEvent }) => armedInEvent === arming.event.number)
      .map(({ detail }) => ({ step, arrival: findLateArrival(step, detail?.messageKind, steps) })),
  );
}

/** @param kind that of the late message; undefined for a crash. */
function findLateArrival(sending: RunStep, kind: string | undefined, steps: readonly RunStep[]): RunStep | undefined {
  if (kind === undefined) return undefined;
  return steps.findLast((step) => {
    const { cause, subject } = arrivalEventOf(step);
    return cause === sending.event.sequence && subject?.kind === kind;
  });
}
