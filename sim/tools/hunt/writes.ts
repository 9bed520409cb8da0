/**
 * The `writes` of a test end before its deadline, so no expectation sees their results. A fault or a lost
 * packet may explain a bad one. So if a write had a wrong result or none, the writes are repeated where
 * nothing explains that: in a run without faults and loss, and after the system has settled.
 */
import { mapValues } from '../../base/collections.ts';
import { CORRECT_RESULTS, isWrongResult, withStrictestVerdict } from '../../contract/correct-results.ts';
import { allProcesses } from '../../contract/helpers.ts';
import { isMissingResult } from '../../contract/missing-results.ts';
import { resolveOperation } from '../../scenario/common-names.ts';
import { overdueAfterUs } from '../../scenario/deadlines.ts';
import type { Plan } from '../../scenario/plan.ts';
import { replaceRawExpectations } from '../../scenario/replace-expectations.ts';
import { asRawMap, durationText, entriesOf, type RawMap, withKeys } from '../../scenario/syntax/raw.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Failure } from '../runs/failure.ts';
import { canSettle } from './settled-results.ts';
import { faultNameOf } from './variation/fault-entries.ts';

/** A second run that checks the writes. */
type WriteCheck = NonNullable<Failure['repeatedWrites']>;

/** The second runs that must decide about the writes of this run. */
export function listWriteChecks(
  { loads, property }: Pick<WriteCheck, 'loads' | 'property'>,
  run: Simulation,
): readonly Omit<WriteCheck, 'afterUs'>[] {
  const { plan, history, world, nowUs, finished } = run;
  const { system } = plan;
  const names = loads.flatMap(Object.keys).map((name) => resolveOperation(system, name).name);
  const ended = history.map((record) => withStrictestVerdict(system, record));
  const isBad = [...ended, ...world.pending()].some(({ operation: { kind }, startUs, judgement }) => {
    if (!names.includes(kind)) return false;
    if (judgement === null) return nowUs - startUs > overdueAfterUs(plan, kind);
    const isWrong = property === CORRECT_RESULTS && isWrongResult(system, judgement.verdict);
    return isWrong || isMissingResult(system, judgement.verdict);
  });
  if (!finished || !isBad) return [];
  const quiet = { loads, property, isQuiet: true, needsResults: true };
  const needsResults = isHealed(run);
  const canContinue = canSettle(run) && (needsResults || property === CORRECT_RESULTS);
  return canContinue ? [quiet, { loads, property, isQuiet: false, needsResults }] : [quiet];
}

/** A fault that lasts may explain a write without a result for ever, as a crash does for one that needs all replicas. */
function isHealed({ plan, world }: Simulation): boolean {
  const isEndless = plan.actions.some(({ action }) => 'forUs' in action && action.forUs == null);
  return !isEndless && allProcesses(world).every(({ status }) => status === 'up');
}

/**
 * The scenario in which only the writes are checked, for as long as the plan lasts. No read goes on,
 * because even a correct system may miss a write that is on its way.
 */
export function repeatWrites(
  scenario: RawMap,
  plan: Plan,
  { loads, property, isQuiet, needsResults, afterUs }: WriteCheck,
): RawMap {
  const calmUs = isQuiet ? 0 : plan.durationUs;
  const [from, until] = [0, plan.durationUs].map((us) => durationText(calmUs + afterUs + us));
  const drawn = entriesOf(scenario, 'workload');
  const earlier = drawn.map((entry) =>
    mapValues(entry, (load) => ({ until: durationText(calmUs), ...asRawMap(load) })),
  );
  // A variation may lack the participants of an entry.
  const repeated = loads
    .filter((entry) => drawn.some((each) => Object.keys(each)[0] in entry))
    .map((entry) => mapValues(entry, (load) => ({ ...asRawMap(load), from, until })));
  const network = withKeys(asRawMap(scenario.network), {
    calm: durationText(Math.min(plan.network.calmUs ?? calmUs, calmUs)),
    ...(isQuiet && { nat: undefined }),
  });
  const changed = withKeys(isQuiet ? removeRawFaults(scenario, plan) : scenario, {
    network,
    workload: [...(isQuiet ? [] : earlier), ...repeated],
    duration: durationText(calmUs + afterUs + plan.durationUs + findPatienceUs(plan)),
  });
  return replaceRawExpectations(changed, [{ [property]: `${needsResults ? 'stable after' : 'always from'} ${from}` }]);
}

/** By then, the last write is overdue. */
function findPatienceUs(plan: Plan): number {
  const limits = plan.workload.map(({ operation }) => overdueAfterUs(plan, operation));
  return Math.max(0, ...limits.filter(Number.isFinite));
}

function removeRawFaults(scenario: RawMap, { system }: Plan): RawMap {
  const script = entriesOf(scenario, 'script').filter((entry) => faultNameOf(entry) in system.operations);
  return withKeys(scenario, { faults: undefined, churn: undefined, script });
}
