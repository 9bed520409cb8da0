/**
 * The laws that hold what a report says against its own run. Their oracle is what clients were told.
 *
 * 1. Without loss, a request is correct if the system is in order from its start to its end.
 * 2. A violated invariant has a count above zero in the metric that counts its anomaly.
 * 3. A result that was right at some moment of its operation is not wrong or stale.
 * 4. The failed requests of the recoveries are a plain count.
 *
 * Where a law is too strong, `excuses.ts` names the exception.
 */
import { reportOf, Simulation } from '../../../lib/index.ts';
import { formatDuration } from '../../../sim/index.ts';
import { collectStatistics } from '../../../sim/report/metrics/statistics.ts';
import { measureMetric } from '../../../sim/report/metrics/value.ts';
import { excuseCount, excuseFailure, excuseVerdict } from './excuses.ts';

export interface Contradiction {
  readonly law: 'in order' | 'counted' | 'span' | 'failed requests';
  readonly text: string;
  readonly excuse?: string | undefined;
}

function observe(plan) {
  const run = new Simulation(plan, { keepFirst: Infinity });
  run.run();
  const report = reportOf(run, { title: 'run', file: 'run', overrides: [], transcript: { answers: 'all', only: [] } });
  const requests = report.transcript.lines.filter(({ kind }) => kind === 'answer' || kind === 'unserved');
  const failed = requests.filter(({ endUs, good }) => endUs !== null && good !== true);
  return { plan, run, report, requests, failed };
}

/**
 * Includes those that have an excuse.
 * @param showsFlaws true for a scenario whose requests may be meant to fail without any fault.
 */
export function findContradictions(plan, { showsFlaws = false } = {}): readonly Contradiction[] {
  const seen = observe(plan);
  const actions = plan.actions.filter(({ action }) => action.kind === 'operation');
  const control =
    showsFlaws && seen.failed.length > 0 && observe({ ...plan, actions, faultRates: [], churn: [], expect: [] });
  const context = { ...seen, failedWithoutFaults: control ? control.failed : [] };
  const isLossy = plan.network.loss > 0;
  return [
    ...(isLossy ? [] : checkInOrder(context)),
    ...checkCounted(seen),
    ...checkSpans(seen),
    ...checkFailedRequests(seen),
  ];
}

const describeRequest = ({ startUs, operation, verdict, why }) =>
  `${operation} ${verdict} at ${formatDuration(startUs)}: ${why}`;

/**
 * Repeats the run, and asks about each span after each of its events, until `isSettled`.
 * @returns the spans for which that was true at some moment.
 */
function findSettled(plan, spans, isSettled) {
  const run = new Simulation(plan, { gauges: false, recoveries: true });
  const waiting = spans.toSorted((a, b) => a.startUs - b.startUs);
  const settled = new Set();
  let open = [];
  while (waiting.length + open.length > 0 && !run.finished) {
    if (open.length === 0 && waiting[0].startUs - 1 > run.nowUs) run.runUntil(waiting[0].startUs - 1);
    const atStart = run.judged;
    if (!run.step()) break;
    while (waiting[0]?.startUs <= run.nowUs) open.push({ span: waiting.shift(), atStart });
    open = open.filter(({ span, atStart }) => {
      if (run.nowUs > span.endUs) return false;
      if (isSettled(run, span, atStart)) settled.add(span);
      return !settled.has(span);
    });
  }
  return settled;
}

function checkInOrder(context): readonly Contradiction[] {
  const isDisturbed = ({ recoveries, lastDisturbanceUs }, { startUs }) =>
    (lastDisturbanceUs ?? -1) >= startUs || recoveries.lastingFault !== null || recoveries.describeOrder() === null;
  const disturbed = findSettled(context.plan, context.failed, isDisturbed);
  return context.failed
    .filter((request) => !disturbed.has(request))
    .map((request) => ({ law: 'in order', text: describeRequest(request), excuse: excuseFailure(request, context) }));
}

/** For each invariant, the metrics that count its anomaly. */
const COUNTED_BY = {
  'no publish appears twice': ['publications duplicate'],
  'no acknowledged publish is lost': ['publications lost', 'readings lost'],
  'no unread news is delivered twice': ['readings duplicate'],
  'no unread news is lost': ['readings lost'],
  'no operation fails needlessly': ['failed operations'],
  'area histories are linearizable': ['areas not linearizable'],
  'no wrong location': / wrong$/,
  'no wrong peer': / wrong$/,
  'no false negative': / (false negative|forgotten)$/,
  'live nodes kept': ['false removals'],
  'no flicker': ['flickers'],
  'no false suspicion': ['false suspicions'],
  'no stored key lost': ['downloads lost'],
};

function checkCounted({ plan, run, report }): readonly Contradiction[] {
  if (report.measuredFromUs > 0 || report.measuredUntilUs !== undefined || report.breakdown !== null) return [];
  const statistics = collectStatistics(run);
  const shares = report.operations.flatMap(({ plural, verdicts }) =>
    verdicts.map(({ verdict }) => `${plural} ${verdict}`),
  );
  return Object.entries(COUNTED_BY).flatMap(([name, metrics]) => {
    const property = plan.system.properties[name];
    const violation = property && run.checkNow(property);
    if (!violation || violation.gaveUp) return [];
    const names = Array.isArray(metrics) ? metrics : shares.filter((each) => metrics.test(each));
    if (names.some((each) => measureMetric(run, statistics, each, null).value > 0)) return [];
    return {
      law: 'counted',
      text: `"${name}" is violated, but nothing counts that: ${violation.message}`,
      excuse: excuseCount(name),
    };
  });
}

/** The oracle is the system's own judge, asked about the same result after each event of its operation. */
function checkSpans({ plan, run }): readonly Contradiction[] {
  const { judge } = plan.system;
  const isRight = (verdict) => judge.verdicts[verdict]?.good === true && verdict !== 'stale';
  const doubtful = run.history.filter(
    ({ judgement, outcome, startUs, endUs }) =>
      outcome !== null &&
      endUs > startUs &&
      !isRight(judgement.verdict) &&
      !judge.verdicts[judgement.verdict]?.noResult,
  );
  const wasRight = (then, record, atStart) => {
    if (then.nowUs >= record.endUs || record.id >= then.begun) return false;
    try {
      return isRight(judge.verdict(then.judged, atStart, record, then.world).verdict);
    } catch (error) {
      // The result names a process that has not joined yet.
      if (error instanceof RangeError) return false;
      throw error;
    }
  };
  return [...findSettled(plan, doubtful, wasRight)].map((record) => ({
    law: 'span',
    text: `it was right for a while: ${describeRequest({ ...record, ...record.judgement, operation: record.operation.kind })}`,
    excuse: excuseVerdict(record),
  }));
}

function checkFailedRequests({ report, requests, failed, plan }): readonly Contradiction[] {
  const { recoveries = [], operations, run } = report;
  if (recoveries.length === 0 || plan.churn.length > 0) return [];
  const overdue = requests.flatMap(({ operation, startUs, endUs }) => {
    const dueUs = startUs + (operations.find((each) => each.operation === operation)?.overdueAfterUs ?? Infinity);
    return endUs === null && dueUs < run.reachedUs ? { startUs, endUs: dueUs } : [];
  });
  const all = [...failed, ...overdue].filter(({ endUs }) => endUs >= recoveries[0].startUs);
  const isMeanwhile = ({ startUs, endUs }) =>
    recoveries.some((each) => startUs <= (each.recoveredUs ?? Infinity) && endUs >= each.startUs);
  const meanwhile = all.filter(isMeanwhile).length;
  const counted = [meanwhile, all.length - meanwhile];
  const said = ['failedRequests', 'laterFailedRequests'].map((key) =>
    recoveries.reduce((sum, each) => sum + (each[key] ?? 0), 0),
  );
  const text = `meanwhile and afterwards, ${counted.join(' and ')} failed, but the report says ${said.join(' and ')}`;
  return said.join() === counted.join() ? [] : [{ law: 'failed requests', text }];
}
