/**
 * Plays out the operations that are pending at the end of a run. Failures are often slower than
 * successes, so a verdict without these operations would flatter the system. The run goes on as in a
 * cool-down until each of them has ended or is overdue. It is read there, and returns to its end.
 */
import { counted } from '../../base/format.ts';
import { formatDuration, SECOND } from '../../base/time.ts';
import { explainUnavailable, listHostedCode } from '../../contract/hosting.ts';
import { DEFAULT_OVERDUE_US } from '../../contract/progress.ts';
import type { OperationRecord } from '../../contract/world.ts';
import type { AwaitedOperation, Wait } from '../../engine/look-ahead.ts';
import { overdueAfterUs } from '../../scenario/deadlines.ts';
import { isInWindow, measuredTime } from '../../scenario/measured.ts';
import type { Plan, TimeWindow } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { countUnfinished, nameOperation, type OperationsReport } from './operations.ts';
import type { MeasuredWindow } from './pending.ts';
import { collectStatistics, type RunStatistics } from './statistics.ts';

/** With a long `overdue`, a request that hangs could keep a large run going for hours. */
const MIN_EVENTS = 1_000_000;
const EVENTS_PER_EVENT_OF_RUN = 10;
const NOTABLE_SHARE = 0.01;

export interface Awaited extends AwaitedOperation {
  readonly kind: string;
}

/** What was read after the operations had ended, or why they could not end. */
export type PlayedOut<Value> = {
  /** The `cool-down` with which the run itself has the events that were played; null if none were. */
  readonly coolDownUs: number | null;
} & (
  | { readonly value: Value; readonly obstacle?: undefined }
  | { readonly value?: undefined; readonly obstacle: string }
);

/**
 * The pending operations that are worth waiting for: those that are not overdue yet. One that may wait
 * forever gets the default time.
 * @param patienceUs waits until they have this age, even if they are overdue before.
 */
export function listAwaited(
  { plan, world, nowUs }: Simulation,
  matches: (record: OperationRecord) => boolean = () => true,
  patienceUs = 0,
): readonly Awaited[] {
  const toAwaited = ({ id, startUs, operation: { kind } }: OperationRecord): Awaited => {
    const boundUs = overdueAfterUs(plan, kind);
    const waitUs = Math.max(boundUs < Infinity ? boundUs : DEFAULT_OVERDUE_US, Math.ceil(patienceUs));
    return { id, kind, untilUs: startUs + waitUs + 1 };
  };
  const pending = world.pending().filter(matches).map(toAwaited);
  return pending.filter(({ untilUs }) => untilUs > nowUs);
}

/** `15 unfinished uploads and 1 unfinished lookup`. */
export function describeAwaited(awaited: readonly Awaited[], { system }: Plan): string {
  const describe = (kind: string, count: number) =>
    counted(count, `unfinished ${nameOperation(kind)}`, `unfinished ${system.operations[kind]?.plural ?? kind}`);
  return [...Map.groupBy(awaited, ({ kind }) => kind)]
    .map(([kind, { length }]) => describe(kind, length))
    .join(' and ');
}

/** @param simulation a finished run. @param read is called while the run is at its later end. */
export function playOut<Value>(simulation: Simulation, awaited: readonly Wait[], read: () => Value): PlayedOut<Value> {
  const { plan, events, nowUs: endUs } = simulation;
  const impossible = explainUnplayable(plan);
  if (impossible !== null)
    return { coolDownUs: null, obstacle: `${impossible}. With a \`cool-down\`, they can end within the run` };
  const maxEvents = Math.max(MIN_EVENTS, EVENTS_PER_EVENT_OF_RUN * events);
  return simulation.lookAhead(awaited, maxEvents, (): PlayedOut<Value> => {
    const { contractViolation, finished, nowUs } = simulation;
    const coolDownUs = Math.ceil(((plan.coolDownUs ?? 0) + nowUs - endUs) / SECOND) * SECOND;
    if (contractViolation !== null) {
      const violation = `the system violates "${contractViolation.rule}" after the end, at ${formatDuration(nowUs)}`;
      return { coolDownUs, obstacle: `${violation}. ${describeCoolDown(coolDownUs)}` };
    }
    if (finished) return { coolDownUs, value: read() };
    const advice = awaited.some((wait) => 'id' in wait) ? ', or a shorter `overdue`' : '';
    const obstacle = `they still run at ${formatDuration(nowUs)}. Set a longer \`cool-down\`${advice}`;
    return { coolDownUs: null, obstacle };
  });
}

export function describeCoolDown(coolDownUs: number): string {
  return `To see that in the run, set \`cool-down: ${formatDuration(coolDownUs)}\``;
}

/** Why no event can follow the end of the run; null if the run can go on. */
function explainUnplayable({ system, live, outputs }: Plan): string | null {
  if (live !== undefined) return 'real processes made this run';
  const reasons = listHostedCode(system).map(([role, code]) =>
    explainUnavailable(code, outputs?.identities[role] ?? code.identity),
  );
  return reasons.find((reason) => reason !== null) ?? null;
}

// --- Statistics ---

/**
 * Call this at the end of the run, and its result after the play-out. That gives the statistics of the
 * end with the later results of their operations. Traffic and gauges stay.
 */
export function prepareStatistics(simulation: Simulation, atEnd: RunStatistics, window?: TimeWindow) {
  const counting = simulation.observers.windows.findCounting(window);
  return (): RunStatistics => {
    const later = collectStatistics(simulation, window);
    const recounted = counting?.recount(simulation.summary(window)) ?? {};
    const isOfRequests = ({ name, perNode }: RunStatistics['measures'][number]) =>
      perNode !== true && Object.hasOwn(atEnd.system.metrics, name);
    return {
      ...atEnd,
      operations: later.operations,
      measures: [...later.measures.filter(isOfRequests), ...atEnd.measures.filter((each) => !isOfRequests(each))],
      values: atEnd.values.map((each) =>
        Number.isFinite(recounted[each.name]) ? { ...each, value: recounted[each.name] } : each,
      ),
    };
  };
}

/** The statistics for a tool that shows a number without the count of unfinished operations beside it. */
export function collectSettledStatistics(
  simulation: Simulation,
  window?: TimeWindow,
  atEnd = collectStatistics(simulation, window),
): RunStatistics {
  return readSettled({ simulation, window, statistics: atEnd }, (settled) => settled);
}

/** Calls `read` with those statistics, while the run has the ended operations that they count. */
export function readSettled<Value>(
  { simulation, window, statistics: atEnd }: MeasuredWindow,
  read: (settled: RunStatistics) => Value,
): Value {
  if (!simulation.finished || simulation.contractViolation !== null) return read(atEnd);
  const kinds = atEnd.operations.filter(isBiased).map(({ operation }) => operation);
  const time = window ?? measuredTime(simulation.plan);
  const awaited = listAwaited(
    simulation,
    ({ operation, startUs }) => kinds.includes(operation.kind) && isInWindow(startUs, time),
  );
  if (awaited.length === 0) return read(atEnd);
  const collectLater = prepareStatistics(simulation, atEnd, window);
  return playOut(simulation, awaited, () => read(keepPending(collectLater(), atEnd))).value ?? read(atEnd);
}

/** The metrics of pending operations describe the end of the run. */
function keepPending(later: RunStatistics, atEnd: RunStatistics): RunStatistics {
  const operations = later.operations.map((report) => {
    const before = atEnd.operations.find(({ operation }) => operation === report.operation);
    return { ...report, pending: before?.pending ?? 0, oldestPendingUs: before?.oldestPendingUs ?? 0 };
  });
  return { ...later, operations };
}

/** Unfinished operations distort nothing if they have merely begun just before the end. The slow ones do. */
function isBiased(report: OperationsReport): boolean {
  const { begun, oldestPendingUs = 0, correctLatency } = report;
  const unfinished = countUnfinished(report);
  const isNotable = unfinished >= Math.max(2, NOTABLE_SHARE * begun);
  return unfinished > 0 && oldestPendingUs > (correctLatency?.[isNotable ? 'p90' : 'max'] ?? 0);
}
