/** The reaction that decided a result, such as the eviction of a live node. */
import { formatChanges, isUndoneBy, type ReportedChange } from '../../contract/changes.ts';
import type { Address } from '../../contract/protocol-types.ts';
import type { RunStep } from '../../steps/recorder.ts';
import { nameOf } from '../../steps/text.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';

export interface DecidingReaction {
  readonly step: RunStep;
  readonly process: Address;
  readonly change: ReportedChange;
}

/**
 * The last change in which one of the `involved` processes gave up a live process, and that was still
 * in effect at the failure. The victim is one of the `named`, or else has taken one of them in, as a
 * superpeer does. Call it while the run is at that moment.
 */
export function findDecidingReaction(
  involved: readonly Address[],
  named: readonly Address[],
  runner: CounterfactualRunner,
): DecidingReaction | null {
  if (runner.plan.system.describe?.changes === undefined) return null;
  const found = involved
    .flatMap((process) => listStanding(process, runner))
    .filter(({ change: { about } }) => about !== undefined && runner.run.world.alive(about))
    .sort((a, b) => a.step.event.number - b.step.event.number);
  const isNamed = ({ about = -1 }: ReportedChange) => named.includes(about);
  const servesNamed = ({ change: { about = -1 } }: DecidingReaction) =>
    runner.history
      .of(about)
      .flatMap(({ before, after }) => runner.plan.system.describe?.changes?.(before, after) ?? [])
      .some((change) => change.isRoutine && isNamed(change));
  return found.findLast(({ change }) => isNamed(change)) ?? found.findLast(servesNamed) ?? null;
}

function listStanding(process: Address, runner: CounterfactualRunner): readonly DecidingReaction[] {
  const { history, question, plan } = runner;
  // A repair during the operation may have come too late for it.
  const askedUs = question.kind === 'answer' ? question.record.startUs : Infinity;
  let standing: readonly DecidingReaction[] = [];
  for (const { step, before, after } of history.of(process)) {
    if (!runner.precedesFailure(step.event.number, step.event.timeUs)) break;
    // Only a restart changes a state without an input.
    if (!step.facts.some((fact) => fact.what === 'input' && fact.process === process)) {
      standing = [];
      continue;
    }
    for (const change of plan.system.describe?.changes?.(before, after) ?? []) {
      if (!change.isRoutine) standing = [...standing, { step, process, change }];
      else if (step.event.timeUs <= askedUs) standing = standing.filter((each) => !isUndoneBy(each.change, change));
    }
  }
  return standing;
}

/** In the words of the report. */
export function formatDecidingReaction({ process, change }: DecidingReaction, { context }: CounterfactualRunner) {
  return `${nameOf(process, context)}: ${formatChanges([change], (address) => nameOf(address, context))}`;
}
