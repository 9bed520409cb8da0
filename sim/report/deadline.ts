/**
 * Tells how a property met its deadline: in time, late, or not at all. The last fault is known only
 * at the end of the run, so deadlines that count from it are undecided before. They stay undecided
 * if no fault changed anything, because such a run has tested nothing.
 */

import { formatDuration as at } from '../base/time.ts';
import type { PropertyMonitor } from '../engine/measure/monitors.ts';
import { type Deadline, deadlineStartText, deadlineWindow } from '../scenario/deadlines.ts';
import type { Requirement } from '../scenario/plan.ts';
import { type Assessment, currentViolationSuffix, provisional } from './assessment.ts';
import { type Decision, falseIntervals, findInitialTruth, firstWithin, type RunSoFar } from './requirement.ts';

export function assessDeadline(
  requirement: Deadline,
  decision: Decision,
  monitor: PropertyMonitor,
  run: RunSoFar,
): Assessment {
  const { status, atUs } = decision;
  const { nowUs, finished } = run;
  const window = deadlineWindow(requirement, run);
  if (window === null) {
    if (!finished) return provisional(status, 'no fault yet', run);
    const finding = 'no fault has changed anything, so the deadline has no starting point';
    return { standing: status, brief: 'no fault', finding };
  }
  const { sinceUs, deadlineUs } = window;
  const missed = { kind: requirement.kind, status, deadlineUs };
  const onlyAtFirst = describeLostInitialState(requirement, monitor, run);
  if (onlyAtFirst !== null)
    return { standing: status, brief: 'true only at first; use "stable"', finding: onlyAtFirst };
  if (finished && status === 'open') {
    const finding = `the deadline, ${at(deadlineUs)}, is after the end of the run, ${at(nowUs)}`;
    return { standing: status, brief: `due by ${at(deadlineUs)}`, finding };
  }
  if (nowUs < sinceUs) return provisional(status, `not checked before ${at(sinceUs)}`, run);
  const trueUs = atUs ?? firstWithin(monitor.trueIntervals, deadlineUs, nowUs);
  if (trueUs === null || (requirement.kind === 'stable' && atUs === null))
    return assessStillFalse(missed, monitor, run);
  const numbers = { trueSinceUs: trueUs, measured: trueUs - sinceUs, unit: 'us', margin: deadlineUs - trueUs };
  if (trueUs > deadlineUs) return { ...assessLate(missed, trueUs, monitor, run), ...numbers };
  if (status === 'holding') {
    const since = trueUs === sinceUs ? 'so far' : `since ${at(trueUs)}`;
    return { ...provisional(status, since, run, `true ${since}`), ...numbers };
  }
  return { ...assessInTime(requirement, sinceUs, deadlineUs, trueUs), ...numbers };
}

/** Why an `eventually` is undecided, if only the initial state has met it by the deadline; else null. */
export function describeLostInitialState(
  requirement: Requirement,
  monitor: PropertyMonitor,
  run: RunSoFar,
): string | null {
  const initial = findInitialTruth(requirement, monitor, run);
  if (initial?.lostUs == null || initial.regainedUs !== null || run.nowUs < initial.deadlineUs) return null;
  return `true when the period began, but false from ${at(initial.lostUs)} to the deadline; to test convergence, write "stable" for "eventually"`;
}

type MissedDeadline = Pick<Deadline, 'kind'> & Pick<Decision, 'status'> & { readonly deadlineUs: number };

function assessStillFalse(
  { kind, status, deadlineUs }: MissedDeadline,
  monitor: PropertyMonitor,
  run: RunSoFar,
): Assessment {
  const due = `due by ${at(deadlineUs)}`;
  const brief = run.finished ? 'false at the end' : run.nowUs < deadlineUs ? due : `late, ${due}`;
  if (status === 'open') return provisional(status, brief, run, `false so far, ${due}`);
  if (kind === 'stable') {
    const finding = `false ${run.finished ? 'at the end, ' : ''}since ${at(monitor.sinceUs)}${currentViolationSuffix(monitor)}`;
    return { standing: status, brief, finding, firstViolatedUs: monitor.sinceUs };
  }
  const finding = `still false at the deadline, ${at(deadlineUs)}${currentViolationSuffix(monitor)}`;
  return { standing: status, brief, finding, firstViolatedUs: deadlineUs };
}

/** The system did what it should, but after the deadline. */
function assessLate(
  { kind, status, deadlineUs }: MissedDeadline,
  trueUs: number,
  monitor: PropertyMonitor,
  run: RunSoFar,
): Assessment {
  const by = at(trueUs - deadlineUs);
  const brief = `${by} late, at ${at(trueUs)}`;
  if (status === 'open') return provisional(status, brief, run);
  if (kind === 'eventually') {
    const finding = `still false at the deadline, ${at(deadlineUs)}; true at ${at(trueUs)}, ${by} late`;
    return { standing: status, brief, finding, firstViolatedUs: deadlineUs };
  }
  const firstViolatedUs = Math.max(falseIntervals(monitor).at(-1)?.fromUs ?? 0, deadlineUs);
  return {
    standing: status,
    brief,
    finding: `permanently true only from ${at(trueUs)}, ${by} after the deadline`,
    firstViolatedUs,
  };
}

function assessInTime({ kind, since }: Deadline, sinceUs: number, deadlineUs: number, trueUs: number): Assessment {
  const origin = since.kind === 'instant' ? at(sinceUs) : `${deadlineStartText(since)} (${at(sinceUs)})`;
  const took = at(trueUs - sinceUs);
  const [brief, when] =
    sinceUs === 0
      ? [`at ${took}`, `true at ${took}`]
      : trueUs === sinceUs
        ? ['at once', `true already at ${origin}`]
        : [`after ${took}`, `true ${took} after ${origin}`];
  const rest = kind === 'stable' ? ' and to the end' : '';
  return { standing: 'met', brief, finding: `${when}${rest}, ${at(deadlineUs - trueUs)} before the deadline` };
}
