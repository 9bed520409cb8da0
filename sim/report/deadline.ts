/**
 * Tells how a property met its deadline: in time, late, or not at all. The last fault is known only at
 * the end of the run, so deadlines that count from it are undecided before. They stay undecided if no
 * fault changed anything, because such a run has tested nothing.
 */
import type { Watch } from '../engine/monitors.ts';
import { formatDuration as at } from '../time.ts';
import { type Finding, lastSeen, soFar } from './finding.ts';
import { type Deadline, type Decision, firstWithin, gapsOf, type RunSoFar, windowOf } from './requirement.ts';

export function deadlineFinding(requirement: Deadline, decision: Decision, watch: Watch, run: RunSoFar): Finding {
  const { standing, atUs } = decision;
  const { nowUs, finished } = run;
  const window = windowOf(requirement, run);
  if (window === null) {
    if (!finished) return soFar(standing, 'no fault yet', run);
    const finding = 'no fault has changed anything, so there is no instant to count from';
    return { standing, brief: 'no fault', finding };
  }
  const { sinceUs, deadlineUs } = window;
  const missed = { kind: requirement.kind, standing, deadlineUs };
  if (finished && standing === 'open') {
    const finding = `the deadline, ${at(deadlineUs)}, is after the end of the run, ${at(nowUs)}`;
    return { standing, brief: `due by ${at(deadlineUs)}`, finding };
  }
  if (nowUs < sinceUs) return soFar(standing, `not checked before ${at(sinceUs)}`, run);
  const trueUs = atUs ?? firstWithin(watch.trueIntervals, deadlineUs, nowUs);
  if (trueUs === null || (requirement.kind === 'stable' && atUs === null)) return stillFalse(missed, watch, run);
  const numbers = { trueSinceUs: trueUs, measured: trueUs - sinceUs, unit: 'us', margin: deadlineUs - trueUs };
  if (trueUs > deadlineUs) return { ...late(missed, trueUs, watch, run), ...numbers };
  if (standing === 'holding') {
    const since = trueUs === sinceUs ? 'so far' : `since ${at(trueUs)}`;
    return { ...soFar(standing, since, run, `true ${since}`), ...numbers };
  }
  return { ...inTime(requirement, sinceUs, deadlineUs, trueUs), ...numbers };
}

type Missed = Pick<Deadline, 'kind'> & Pick<Decision, 'standing'> & { readonly deadlineUs: number };

function stillFalse({ kind, standing, deadlineUs }: Missed, watch: Watch, run: RunSoFar): Finding {
  const due = `due by ${at(deadlineUs)}`;
  const brief = run.finished ? 'false at the end' : run.nowUs < deadlineUs ? due : `late, ${due}`;
  if (standing === 'open') return soFar(standing, brief, run, `false so far, ${due}`);
  if (kind === 'stable') {
    const finding = `false ${run.finished ? 'at the end, ' : ''}since ${at(watch.sinceUs)}${lastSeen(watch)}`;
    return { standing, brief, finding, firstViolatedUs: watch.sinceUs };
  }
  const finding = `still false at the deadline, ${at(deadlineUs)}${lastSeen(watch)}`;
  return { standing, brief, finding, firstViolatedUs: deadlineUs };
}

/** The system did what it should, but after the deadline. */
function late({ kind, standing, deadlineUs }: Missed, trueUs: number, watch: Watch, run: RunSoFar): Finding {
  const by = at(trueUs - deadlineUs);
  const brief = `${by} late, at ${at(trueUs)}`;
  if (standing === 'open') return soFar(standing, brief, run);
  if (kind === 'eventually') {
    const finding = `still false at the deadline, ${at(deadlineUs)}; true at ${at(trueUs)}, ${by} late`;
    return { standing, brief, finding, firstViolatedUs: deadlineUs };
  }
  const firstViolatedUs = Math.max(gapsOf(watch).at(-1)?.fromUs ?? 0, deadlineUs);
  return { standing, brief, finding: `true for good only at ${at(trueUs)}, ${by} after the deadline`, firstViolatedUs };
}

function inTime({ kind, since }: Deadline, sinceUs: number, deadlineUs: number, trueUs: number): Finding {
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
