/** A run in a few sentences and numbers, for readers who do not want the details. */
import { counted, formatNumber } from '../../sim/base/format.ts';
import { type VerdictReport, verdictName } from '../../sim/report/operations.ts';
import type { Report } from '../../sim/report/report.ts';
import { hangingIndent, paragraph, type ReportLayout, table } from './layout.ts';
import { countIfAny, formatBrief, unitSuffix } from './quantities.ts';
import { describeMeasuredTime } from './values.ts';

/** Kinds of operations to name; the others are added up. */
const KINDS = 3;
/** The measures that the judge defines first. */
const MEASURES = 2;

/** Who took part, what happened to them, and what clients asked. */
export function overviewLines(report: Report, { width }: ReportLayout): readonly string[] {
  const sentences = [participantsText(report), workloadText(report), ...repeatedFaults(report)];
  return paragraph(sentences.filter((sentence) => sentence !== '').join(' '), 2, width);
}

/** `166 peers took part: 102 joined later, 52 left, 44 crashed.` */
function participantsText({ run, churn }: Report): string {
  const sum = (key: 'joins' | 'returns' | 'leaves' | 'crashes' | 'notJoined') =>
    churn.reduce((total, tally) => total + tally[key], 0);
  const changes = [
    ...countIfAny(sum('joins'), 'joined later'),
    ...countIfAny(sum('leaves'), 'left'),
    ...countIfAny(sum('crashes'), 'crashed'),
    ...countIfAny(sum('returns'), 'rejoined'),
    ...countIfAny(sum('notJoined'), 'could not join'),
  ];
  const roles = Object.entries(run.roles).map(([role, count]) => counted(count, role));
  return `In ${formatBrief(run.reachedUs, 'us')}, ${joinWithAnd(roles)} took part${changes.length === 0 ? '' : `: ${joinWithAnd(changes)}`}.`;
}

/** `Clients issued 3,645 operations: 2,979 lookups, …`. The transcript of a short run has everything. */
function workloadText({ operations, transcript }: Report): string {
  const total = operations.reduce((sum, { begun }) => sum + begun, 0);
  if (transcript.leftOut === 0 || total === 0) return '';
  const shown = mostFrequent(operations);
  const others = total - shown.reduce((sum, { begun }) => sum + begun, 0);
  const kinds = [
    ...shown.map(({ operation, plural, begun }) => counted(begun, operation, plural)),
    ...(others === 0 ? [] : [counted(others, 'other')]),
  ];
  const asked =
    kinds.length === 1
      ? `Clients issued ${kinds[0]}.`
      : `Clients issued ${counted(total, 'operation')}: ${joinWithAnd(kinds)}.`;
  const unserved = new Map<string, number>();
  for (const { cause, count } of operations.flatMap(({ unservedCauses = [] }) => unservedCauses))
    unserved.set(cause, (unserved.get(cause) ?? 0) + count);
  return [
    asked,
    ...[...unserved].map(([cause, count]) => `Unserved, because ${cause}: ${formatNumber(count)} more.`),
  ].join(' ');
}

function mostFrequent(operations: Report['operations']): Report['operations'] {
  const byCount = operations.filter(({ begun }) => begun > 0).sort((a, b) => b.begun - a.begun);
  return byCount.slice(0, KINDS);
}

/** Faults without a fixed time are not in the transcript. */
function repeatedFaults({ faults }: Report): readonly string[] {
  return faults.flatMap(({ label, isRandom, everyUs, struck }) => {
    if (struck === 0 || (!isRandom && everyUs === undefined)) return [];
    const when = everyUs === undefined ? 'At random times' : `Every ${formatBrief(everyUs, 'us')}`;
    return [`${when}: ${label} (${counted(struck, 'time')}).`];
  });
}

/** `a, b and c`. */
export function joinWithAnd(parts: readonly string[]): string {
  return parts.length < 2 ? (parts[0] ?? '') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}

/** How many operations had each verdict. Kinds of operation that never failed share a line. */
export function verdictCountLines({ operations }: Report, layout: ReportLayout): readonly string[] {
  const judged = operations.filter(({ verdicts }) => verdicts.length > 0);
  const wentWrong = judged.filter(({ verdicts }) => verdicts.some(isWrong));
  const others = judged.filter((entry) => !wentWrong.includes(entry)).flatMap(({ verdicts }) => verdicts);
  const rows = [
    ...wentWrong.map(({ plural, verdicts }) => [plural, countsText(verdicts, layout)]),
    ...(others.length === 0 ? [] : [[wentWrong.length === 0 ? 'results' : 'others', countsText(others, layout)]]),
  ];
  return table(rows, ['left', 'left'], 2, layout.width);
}

function isWrong({ verdict, good }: VerdictReport): boolean {
  return !good && verdict !== 'aborted';
}

/** `✓ 616 correct  ✗ 1 wrong  2 aborted`. */
function countsText(verdicts: readonly VerdictReport[], { palette }: ReportLayout): string {
  const names = [...new Set(verdicts.map(({ verdict }) => verdict))];
  const counts = names.map((name) => {
    const same = verdicts.filter(({ verdict }) => verdict === name);
    const total = same.reduce((sum, { count }) => sum + count, 0);
    const text = `${formatNumber(total)} ${verdictName(same[0])}`;
    if (name === 'aborted') return { rank: 2, total, text };
    if (same[0].judged === false) return { rank: 0, total, text };
    if (same[0].good) return { rank: 0, total, text: palette.good(`✓ ${text}`) };
    return { rank: 1, total, text: palette.bad(`✗ ${text}`) };
  });
  return counts
    .sort((a, b) => a.rank - b.rank || b.total - a.total)
    .map(({ text }) => text)
    .join('  ');
}

/** The few numbers that matter. `--details` has the others. */
export function numberLines(report: Report, { width }: ReportLayout): readonly string[] {
  const { transcript, messages, run } = report;
  const { sent, dropped } = messages;
  const lost = dropped === 0 ? '' : ` (${formatNumber(dropped)} lost)`;
  const size = `${counted(run.events, 'event')}, ${counted(sent, 'message')}${lost}`;
  return [
    ...(report.measuredUntilUs === undefined ? [] : [`  measured ${describeMeasuredTime(report)}`]),
    ...(transcript.leftOut === 0 ? [] : averageLines(report, width)),
    ...headlineLines(report, width),
    ...perNodeLines(report, width),
    ...paragraph(`${size}; fingerprint ${run.fingerprint}`, 2, width),
  ];
}

/** The main results, and the times until a property was true for good: `convergence time: 59.5s`. */
function headlineLines({ values }: Report, width: number): readonly string[] {
  return values.flatMap(({ name, property, headline, value, unit }) =>
    (property ?? headline) === undefined || value === null
      ? []
      : hangingIndent(`${name}: `, formatBrief(value, unit), 2, width),
  );
}

/** `messages sent per node: mean 120, p50 98, p99 410, max 530`. */
function perNodeLines({ measures }: Report, width: number): readonly string[] {
  return measures.flatMap(({ name, unit, perNode, distribution }) => {
    const parts = (['mean', 'p50', 'p99', 'max'] as const).map(
      (each) => `${each} ${formatBrief(distribution[each], unit)}`,
    );
    return perNode ? hangingIndent(`${name}: `, parts.join(', '), 2, width) : [];
  });
}

/** The latencies, and what the judge measured. */
function averageLines({ operations, measures }: Report, width: number): readonly string[] {
  const latencies = mostFrequent(operations).flatMap(({ plural, latency, correctLatency }) => {
    if (latency === null || latency.p50 === 0) return [];
    const [all, correct] = [latency, correctLatency].map((each) => (each === null ? '' : formatBrief(each.p50, 'us')));
    return [`${plural} ${all}${correct === '' || correct === all ? '' : ` (correct ones ${correct})`}`];
  });
  const ofJudge = measures.filter((each) => !each.perNode && !each.perRequest && each.distribution.mean !== 0);
  const means = [...measures.filter(({ perRequest }) => perRequest), ...ofJudge.slice(0, MEASURES)].map(
    ({ name, unit, distribution: { mean } }) => {
      return `${name} ${formatBrief(mean, unit)}${unitSuffix(name, unit).replace(/[()]/g, '')}`;
    },
  );
  return [
    ...(latencies.length === 0 ? [] : hangingIndent('median latency: ', latencies.join(', '), 2, width)),
    ...(means.length === 0 ? [] : hangingIndent('mean: ', means.join(', '), 2, width)),
  ];
}
