/**
 * Tells how a property met its deadline: in time, late, or not at all. The last fault is known only
 * at the end of the run, so deadlines that count from it are undecided before. They stay undecided
 * if no fault changed anything, because such a run has tested nothing.
 */

import { formatDuration as at } from '../base/time.ts';
import type { PropertyMonitor } from '../engine/measure/monitors.ts';
import { type Assessment, currentViolationSuffix, provisional } from './assessment.ts';
import {
  type Deadline,
  type Decision,
  deadlineWindow,
  falseIntervals,
  firstWithin,
  type RunSoFar,
} from './requirement.ts';

export function assessDeadline(
  requirement: Deadline,
  decision: Decision,
  watch: PropertyMonitor,
  run: RunSoFar,
): Assessment {
  const { status: standing, atUs } = decision;
  const { nowUs, finished } = run;
  const window = deadlineWindow(requirement, run);
  if (window === null) {
    if (!finished) return provisional(standing, 'no fault yet', run);
    const finding = 'no fault has changed anything, so there is no instant to count from';
    return { standing, brief: 'no fault', finding };
  }
  const { sinceUs, deadlineUs } = window;
  const missed = { kind: requirement.kind, status: standing, deadlineUs };
  if (finished && standing === 'open') {
    const finding = `the deadline, ${at(deadlineUs)}, is after the end of the run, ${at(nowUs)}`;
    return { standing, brief: `due by ${at(deadlineUs)}`, finding };
  }
  if (nowUs < sinceUs) return provisional(standing, `not checked before ${at(sinceUs)}`, run);
  const trueUs = atUs ?? firstWithin(watch.trueIntervals, deadlineUs, nowUs);
  if (trueUs === null || (requirement.kind === 'stable' && atUs === null)) return assessStillFalse(missed, watch, run);
  const numbers = { trueSinceUs: trueUs, measured: trueUs - sinceUs, unit: 'us', margin: deadlineUs - trueUs };
  if (trueUs > deadlineUs) return { ...assessLate(missed, trueUs, watch, run), ...numbers };
  if (standing === 'holding') {
    const since = trueUs === sinceUs ? 'so far' : `since ${at(trueUs)}`;
    return { ...provisional(standing, since, run, `true ${since}`), ...numbers };
  }
  return { ...assessInTime(requirement, sinceUs, deadlineUs, trueUs), ...numbers };
}

type MissedDeadline = Pick<Deadline, 'kind'> & Pick<Decision, 'status'> & { readonly deadlineUs: number };

function assessStillFalse(
  { kind, status: standing, deadlineUs }: MissedDeadline,
  watch: PropertyMonitor,
  run: RunSoFar,
): Assessment {
  const due = `due by ${at(deadlineUs)}`;
  const brief = run.finished ? 'false at the end' : run.nowUs < deadlineUs ? due : `late, ${due}`;
  if (standing === 'open') return provisional(standing, brief, run, `false so far, ${due}`);
  if (kind === 'stable') {
    const finding = `false ${run.finished ? 'at the end, ' : ''}since ${at(watch.sinceUs)}${currentViolationSuffix(watch)}`;
    return { standing, brief, finding, firstViolatedUs: watch.sinceUs };
  }
  const finding = `still false at the deadline, ${at(deadlineUs)}${currentViolationSuffix(watch)}`;
  return { standing, brief, finding, firstViolatedUs: deadlineUs };
}

/** The system did what it should, but after the deadline. */
function assessLate(
  { kind, status: standing, deadlineUs }: MissedDeadline,
  trueUs: number,
  watch: PropertyMonitor,
  run: RunSoFar,
): Assessment {
  const by = at(trueUs - deadlineUs);
  const brief = `${by} late, at ${at(trueUs)}`;
  if (standing === 'open') return provisional(standing, brief, run);
  if (kind === 'eventually') {
    const finding = `still false at the deadline, ${at(deadlineUs)}; true at ${at(trueUs)}, ${by} late`;
    return { standing, brief, finding, firstViolatedUs: deadlineUs };
  }
  const firstViolatedUs = Math.max(falseIntervals(watch).at(-1)?.fromUs ?? 0, deadlineUs);
  return { standing, brief, finding: `true for good only at ${at(trueUs)}, ${by} after the deadline`, firstViolatedUs };
}

function assessInTime({ kind, since }: Deadline, sinceUs: number, deadlineUs: number, trueUs: number): Assessment {
  const origin = since.kind === 'last fault' ? `the last fault (${at(sinceUs)})` : at(sinceUs);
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
