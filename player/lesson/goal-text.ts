/** The goal of an exercise or a challenge, and a run's result for it, as sentences for students. */
import { formatNumber, formatShare, formatValue } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/base/time.ts';
import { findMetric } from '../../sim/contract/metric-table.ts';
import type { System } from '../../sim/contract/system.ts';
import type { ExpectationResult } from '../../sim/report/expectations/result.ts';
import { deadlineStartText } from '../../sim/scenario/deadlines.ts';
import { availableMeasures } from '../../sim/scenario/language/measures.ts';
import type { Expectation, Requirement, Statistic } from '../../sim/scenario/plan.ts';

type Bounds = Extract<Requirement, { kind: 'bounds' }>;

/** `The maximum path length must be 0.` */
export function goalSentence({ subject, requirement, window }: Expectation, system: System): string {
  if (requirement.kind !== 'bounds') return propertyGoal(`"${subject.name}"`, requirement);
  const { noun, unit } = describeMetric(subject, system);
  const { fromUs = 0, untilUs = Infinity } = window ?? {};
  const from = fromUs > 0 ? ` from ${formatDuration(fromUs)}` : '';
  const until = untilUs < Infinity ? ` until ${formatDuration(untilUs)}` : '';
  return `The ${noun}${from}${until} must be ${formatBounds(requirement, unit)}.`;
}

/** Continues "With seed 1, …": `the maximum path length is 3 hops; the goal is 0.` */
export function resultClause(expectation: Expectation, result: ExpectationResult, system: System): string {
  const { subject, requirement } = expectation;
  const found = resultValue(expectation, result, system);
  if (requirement.kind !== 'bounds')
    return `"${subject.name}"${/^(still )?(true|false) /.test(found) ? ' is' : ':'} ${found}.`;
  const { noun, unit } = describeMetric(subject, system);
  if (result.measured === null) return `the ${noun} is unknown: ${found}.`;
  return `the ${noun} is ${found}; the goal is ${formatBounds(requirement, unit)}.`;
}

/** The measured value, such as `3 hops`; without one, what the run showed. */
export function resultValue({ subject, requirement }: Expectation, result: ExpectationResult, system: System): string {
  const { measured, finding } = result;
  if (requirement.kind !== 'bounds' || measured === null) return finding;
  const { unit } = describeMetric(subject, system);
  const format = (value: number) =>
    unit === 'ratio'
      ? formatShare(value, 1)
      : formatValue(unit === 'us' ? Number(value.toPrecision(3)) : value, unit, 3);
  // A near miss must not look like the goal.
  const looksLike = (bound: number | null) =>
    bound !== null && bound !== measured && format(bound) === format(measured);
  return [requirement.min, requirement.max].some(looksLike) ? formatValue(measured, unit, 6) : format(measured);
}

function propertyGoal(name: string, requirement: Exclude<Requirement, Bounds>): string {
  switch (requirement.kind) {
    case 'always':
      return requirement.fromUs === 0
        ? `The invariant ${name} must hold.`
        : `The property ${name} must hold from ${formatDuration(requirement.fromUs)} to ${formatDuration(requirement.untilUs)}.`;
    case 'never':
      return `The property ${name} must never hold.`;
    case 'sometimes':
      return `The property ${name} must hold at least once.`;
    case 'violated':
      return `The property ${name} must be violated.`;
    case 'violated for good':
      return `The property ${name} must be violated, and stay so until the end.`;
    case 'eventually':
    case 'stable': {
      const { kind, since, withinUs } = requirement;
      const start =
        since.kind === 'quiescence' ? 'the last fault and the end of the workload' : deadlineStartText(since);
      const deadline =
        since.kind !== 'instant'
          ? `within ${formatDuration(withinUs)} of ${start}`
          : `by ${formatDuration(since.us + withinUs)}`;
      return `The property ${name} must hold ${deadline}${kind === 'stable' ? ', and from then on' : ''}.`;
    }
  }
}

/** A noun phrase for the metric, and the unit to show after its value. */
function describeMetric(subject: Expectation['subject'], system: System): { noun: string; unit: string } {
  const name = system.metrics[subject.name]?.label ?? subject.name;
  const statistic = subject.kind === 'metric' ? subject.statistic : null;
  const unit = availableMeasures(system).get(statistic === null ? name : `${name} ${statistic}`)?.unit ?? '';
  const metric = findMetric(system, subject.name);
  if (metric?.kind === 'share')
    return {
      noun: `${statistic === 'count' ? 'number' : 'share'} of ${metric.word.replaceAll(' ', '-')} ${metric.plural}`,
      unit,
    };
  const measured = metric?.kind === 'latency' && !metric.onlyGood ? `latency of ${metric.plural}` : name;
  if (statistic !== null) return { noun: `${statisticName(statistic)} ${measured}`, unit };
  // So `dark peers` and `datagrams per search` are counts, but `path length` is not.
  const isCount = !hasSymbol(unit) && /[a-rt-z]s( |$)/.test(name);
  return isCount ? { noun: `number of ${name}`, unit: '' } : { noun: name, unit };
}

function statisticName(statistic: Statistic): string {
  const names: Partial<Record<Statistic, string>> = {
    mean: 'mean',
    min: 'minimum',
    max: 'maximum',
    deviation: 'standard deviation of the',
    count: 'number of samples of the',
  };
  return names[statistic] ?? statistic;
}

/** Whether a number makes no sense without this unit, unlike `hops`. */
const hasSymbol = (unit: string) => /^(us|ms|s|ratio|%)$|\//.test(unit);

function formatBounds({ min, max }: Bounds, unit: string): string {
  const format = (value: number) => (hasSymbol(unit) ? formatValue(value, unit) : formatNumber(value));
  if (min === null) return max === null ? 'any value' : `at most ${format(max)}`;
  if (max === null) return `at least ${format(min)}`;
  return min === max ? format(min) : `between ${format(min)} and ${format(max)}`;
}
