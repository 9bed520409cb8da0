/** What differs between two versions of the code: as data, and as text. */

import { escapeLine } from '../../sim/base/escape.ts';
import { counted } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Report } from '../../sim/report/report.ts';
import {
  datedEventText,
  factText,
  nameOf,
  readableState,
  type TextContext,
  textContextOf,
} from '../../sim/steps/text.ts';
import { type Difference, findDifferences } from '../../sim/tools/compare/differences.ts';
import { findEffectDifferences } from '../../sim/tools/compare/effects.ts';
import type { Lockstep, Side } from '../../sim/tools/compare/lockstep.ts';
import type { ProcessActivity, StateComparison } from '../../sim/tools/compare/states.ts';
import type { Shell } from '../shell/shell.ts';
import { columnLayout, leafLines, pairs, sideBySide } from './columns.ts';

export interface VersionDifference {
  readonly against: string;
  /** The first state that differs; null if there is none. */
  readonly state: {
    readonly us: number;
    readonly process: string;
    readonly differences: readonly Difference[];
    /** What happened to the process at that time: with the earlier version, and with this one. */
    readonly before: readonly Cause[];
    readonly now: readonly Cause[];
  } | null;
  /** Parts that only one version has in its states. They are not compared. */
  readonly notCompared: readonly string[];
  /** The first step with another event or other effects; null if there is none. */
  readonly step: StepDifference | null;
  readonly outcomes: readonly Difference[];
  /** The number of events with this version. */
  readonly events: number;
  /** There if the runs were compared only up to this time. */
  readonly untilUs?: number;
}

interface Cause {
  readonly event: number;
  readonly text: string;
}

interface StepDifference {
  readonly event: number;
  /** The event with the earlier version, and with this one. */
  readonly before: string;
  readonly now: string;
  /** In the first effect that differs. */
  readonly differences: readonly Difference[];
}

export function describeStepDifference({ diverged, agreed, left, right }: Lockstep): StepDifference | null {
  if (!diverged) return null;
  const describe = ({ last: [event], simulation }: Side) => {
    if (agreed === 0) return 'the processes start';
    return event === undefined ? 'no further event' : datedEventText(event, textContextOf(simulation));
  };
  return {
    event: agreed + 1,
    before: describe(left),
    now: describe(right),
    differences: findEffectDifferences(left, right),
  };
}

export function describeStateDifference(comparison: StateComparison): Pick<VersionDifference, 'state' | 'notCompared'> {
  const { found, left, right } = comparison;
  const notCompared = [...comparison.added];
  if (found === null) return { state: null, notCompared };
  const { us, process } = found;
  const [before, now] = [textContextOf(left.simulation), textContextOf(right.simulation)];
  const [earlier, current] = comparison.statesOf(process);
  const readable = findDifferences(readableState(earlier, before), readableState(current, now));
  const causes = (touches: readonly ProcessActivity[], context: TextContext) =>
    touches.map(({ event, fact }) => ({ event, text: factText(fact, context) }));
  const state = {
    us,
    process: nameOf(process, now),
    // The readable state may leave out what differs.
    differences: readable.length > 0 ? readable : comparison.differencesOf(process),
    before: causes(found.left, before),
    now: causes(found.right, now),
  };
  return { state, notCompared };
}

/** What a user would notice first: expectations, verdicts, messages. */
export function summarizeReport({
  result,
  expectations,
  operations,
  messages,
}: Report): Readonly<Record<string, unknown>> {
  return {
    result,
    ...Object.fromEntries(
      expectations.map(({ text, result, finding }) => [text, result === 'passed' ? result : finding]),
    ),
    ...Object.fromEntries(
      operations.flatMap(({ plural, verdicts }) =>
        verdicts.map(({ verdict, count }) => [`${plural} ${verdict}`, count]),
      ),
    ),
    'messages sent': messages.sent,
  };
}

export function versionDifferenceLines(
  { against, state, notCompared, step, outcomes, events, untilUs }: VersionDifference,
  color: boolean,
  shell: Shell,
): readonly string[] {
  const { palette, width } = columnLayout(shell, color);
  const { heading, dim } = palette;
  const lines = [...sideBySide(against, 'now', width).map(heading), ''];
  if (untilUs !== undefined) lines.push(dim(`Events after ${formatDuration(untilUs)} were not compared.`), '');
  if (notCompared.length > 0)
    lines.push(
      dim(`These fields of a state exist in only one version, so they are not compared: ${notCompared.join(', ')}`),
      '',
    );
  if (state === null) lines.push(`All states are identical, in ${counted(events, 'event')}.`);
  else {
    const { us, process } = state;
    const cause = ({ event, text }: Cause) => `event ${event}: ${text}`;
    lines.push(
      heading(`The first state that differs: ${escapeLine(process)}, at ${formatDuration(us)}`),
      ...leafLines(state.differences, width),
      '',
      heading('Its inputs at that time'),
      ...pairs(state.before.map(cause), state.now.map(cause), width),
    );
  }
  if (step === null) lines.push('', 'The effects of each step are identical.');
  else
    lines.push(
      '',
      heading(`The first step that differs: event ${step.event}`),
      ...sideBySide(step.before, step.now, width),
      ...leafLines(step.differences, width),
    );
  if (outcomes.length === 0) return [...lines, '', 'The results are identical.'];
  return [...lines, '', heading('Results that differ'), ...leafLines(outcomes, width)];
}
