/**
 * The one vocabulary for requests: each is correct, wrong, without a result, or unfinished. Every count
 * of requests, in a report or a UI, is a sum of the rows that this file makes.
 */
import { sumOf } from '../base/collections.ts';
import { formatNumber } from '../base/format.ts';
import { OVERDUE, UNSERVED } from '../contract/engine-verdicts.ts';
import { hasJudge, isUnjudged, NOT_JUDGED } from '../contract/no-judge.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import type { System } from '../contract/system.ts';
import type { OperationRecord } from '../contract/world.ts';
import { overdueAfterUs } from '../scenario/deadlines.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { countUnfinished, type OperationsReport, verdictName } from './metrics/operations.ts';

/** The classes of the requests that count in a share. */
export const ENDED_CLASSES = ['correct', 'wrong', 'noResult'] as const;
export type EndedClass = (typeof ENDED_CLASSES)[number];
export type RequestClass = EndedClass | 'unfinished';

export const CLASS_NAMES: Readonly<Record<RequestClass, string>> = {
  correct: 'correct',
  wrong: 'wrong',
  noResult: 'no result',
  unfinished: 'unfinished',
};

type HasJudge = Pick<System, 'judge'>;

// --- One request ---

export interface Result {
  readonly class: RequestClass;
  /** The verdict, such as `stale` or `aborted`; null if it adds nothing to the class. */
  readonly kind: string | null;
  /** There if the system has no judge, so that `correct` only means "completed". */
  readonly judged?: false;
}

/** For a request that no process accepted. */
export const UNSERVED_RESULT: Result = { class: 'noResult', kind: UNSERVED };

/** For an operation that has begun. A verdict that the judge does not define is the engine's: aborted or overdue. */
function classifyVerdict({ judge }: HasJudge, verdict: string): EndedClass {
  const definition = judge.verdicts[verdict];
  if (definition?.good) return 'correct';
  return definition === undefined || definition.noResult ? 'noResult' : 'wrong';
}

export function resultOfVerdict(system: HasJudge, verdict: string): Result {
  if (isUnjudged(system, verdict)) return { class: 'correct', kind: null, judged: false };
  const ended = classifyVerdict(system, verdict);
  const kind = verdictName({ verdict, good: ended === 'correct' });
  return { class: ended, kind: kind === CLASS_NAMES[ended] ? null : kind };
}

export function resultOf(record: OperationRecord, { plan, nowUs }: Pick<Simulation, 'plan' | 'nowUs'>): Result {
  if (record.judgement !== null) return resultOfVerdict(plan.system, record.judgement.verdict);
  const isOverdue = nowUs - record.startUs > overdueAfterUs(plan, (record.operation as Kinded).kind);
  return isOverdue ? { class: 'noResult', kind: OVERDUE } : { class: 'unfinished', kind: null };
}

/** `correct`, `wrong (stale)`, `no result (aborted)`. */
export function formatResult(result: Result): string {
  return nameClass(result.class, result) + (result.kind === null ? '' : ` (${result.kind})`);
}

/** Without a judge, nobody knows whether a result is correct. */
export function nameClass(name: RequestClass, { judged }: Pick<Result, 'judged'>): string {
  return name === 'correct' && judged === false ? NOT_JUDGED : CLASS_NAMES[name];
}

// --- The table ---

export interface RequestCounts extends Readonly<Record<RequestClass, number>>, Pick<Result, 'judged'> {
  /** All but the unfinished ones: the denominator of each share. */
  readonly total: number;
}

export interface RequestRow extends RequestCounts {
  /** The key of the operation in the system. */
  readonly operation: string;
  readonly plural: string;
  /** For each class, the counts by verdict. */
  readonly kinds: Readonly<Record<EndedClass, Readonly<Record<string, number>>>>;
  /** There if the row counts the same operation again, as an expectation does: in a window, or played out. */
  readonly part?: string;
  /** There on the parts that divide the whole row by the sides of partitions. They add up to it. */
  readonly bySide?: true;
}

/** One for each kind of operation that clients have requested. */
export function listRequestRows(system: HasJudge, operations: readonly OperationsReport[]): readonly RequestRow[] {
  return operations.map((each) => toRow(each, system)).filter(({ total, unfinished }) => total + unfinished > 0);
}

function toRow(report: OperationsReport, system: HasJudge): RequestRow {
  const kinds: Record<EndedClass, Record<string, number>> = { correct: {}, wrong: {}, noResult: {} };
  const add = (name: EndedClass, kind: string | null, count: number) => {
    const key = kind ?? CLASS_NAMES[name];
    if (count > 0) kinds[name][key] = (kinds[name][key] ?? 0) + count;
  };
  for (const { verdict, count } of report.verdicts) {
    // A judge's verdict may have the same key as the requests that never began.
    const unserved = verdict === UNSERVED ? report.unserved : 0;
    add('noResult', UNSERVED, unserved);
    add(classifyVerdict(system, verdict), resultOfVerdict(system, verdict).kind, count - unserved);
  }
  const [correct, wrong, noResult] = ENDED_CLASSES.map((name) => sumOf(Object.values(kinds[name]), Number));
  return {
    operation: report.operation,
    plural: report.plural,
    correct,
    wrong,
    noResult,
    total: correct + wrong + noResult,
    unfinished: countUnfinished(report),
    kinds,
    ...(!hasJudge(system) && { judged: false }),
  };
}

export function sumRequests(all: readonly RequestRow[]): RequestCounts {
  const rows = all.filter(({ part }) => part === undefined);
  const sum = (key: RequestClass | 'total') => sumOf(rows, (row) => row[key]);
  return {
    correct: sum('correct'),
    wrong: sum('wrong'),
    noResult: sum('noResult'),
    total: sum('total'),
    unfinished: sum('unfinished'),
    ...(rows.some(({ judged }) => judged === false) && { judged: false }),
  };
}

/** `3,710 correct, 2 wrong, 16 no result, 8 unfinished`. */
export function formatCounts(counts: RequestCounts): string {
  const correct = `${formatNumber(counts.correct)} ${nameClass('correct', counts)}`;
  const unfinished = counts.unfinished === 0 ? '' : `${formatNumber(counts.unfinished)} ${CLASS_NAMES.unfinished}`;
  return [correct, formatHarm(counts), unfinished].filter((part) => part !== '').join(', ');
}

/** `2 wrong, 16 no result`; empty for none. */
export function formatHarm(counts: Pick<RequestCounts, 'wrong' | 'noResult'>): string {
  const found = (['wrong', 'noResult'] as const).filter((name) => counts[name] > 0);
  return found.map((name) => `${formatNumber(counts[name])} ${CLASS_NAMES[name]}`).join(', ');
}

/** `6 unserved, 4 aborted`, or `ghost` if all are. Empty if that adds nothing to the name of the class. */
export function formatKinds({ kinds }: RequestRow, name: EndedClass): string {
  const all = Object.entries(kinds[name]).sort(([, a], [, b]) => b - a);
  if (all.length !== 1) return all.map(([kind, count]) => `${formatNumber(count)} ${kind}`).join(', ');
  return all[0][0] === CLASS_NAMES[name] ? '' : all[0][0];
}
