/** The timeline: faults with their ends and repairs, reactions, and each result when its client got it. */

import { maxOf, sumOf } from '../../sim/base/collections.ts';
import { counted } from '../../sim/base/format.ts';
import type { ResponseText } from '../../sim/contract/describe.ts';
import { formatFollowers } from '../../sim/report/followers.ts';
import { formatInstant } from '../../sim/report/incident-text.ts';
import { nameOperation } from '../../sim/report/metrics/operations.ts';
import { formatChange, type ReactionLine } from '../../sim/report/reactions.ts';
import type { Report } from '../../sim/report/report.ts';
import { formatResult, type Result } from '../../sim/report/requests.ts';
import { listTimeline, type TimelineEntry } from '../../sim/report/timeline.ts';
import type { ActionLine, AnswerLine, UnservedLine } from '../../sim/report/transcript.ts';
import { fillLines, hangingIndent, pad, paragraph, type ReportLayout, widthOf, wrapText } from './layout.ts';
import { responseTableLines } from './response-table.ts';

const GAP = '  ';
const STYLES = { began: 'heading', ended: 'heading', repaired: 'good', unrepaired: 'warning' } as const;

export function timelineLines(report: Report, layout: ReportLayout): readonly string[] {
  const entries = withStepsJoined(listTimeline(report.transcript, report.run.reachedUs));
  const column = maxOf(entries.map(({ us }) => widthOf(formatInstant(us))));
  const rightOfTime = { ...layout, width: layout.width - column - 2 * GAP.length };
  const lines = entries.flatMap((entry) =>
    entryLines(entry, report, rightOfTime).map(
      (line, index) => GAP + pad(index === 0 ? formatInstant(entry.us) : '', column, 'right') + GAP + line,
    ),
  );
  return [...lines, ...leftOutLines(report, layout)];
}

/** Protocol steps in a row share a line: some scripts have a hundred. */
function withStepsJoined(entries: readonly TimelineEntry[]): readonly TimelineEntry[] {
  const isStep = (line?: TimelineEntry['line']): line is ActionLine => line?.kind === 'step' && !line.nothingBecause;
  const joined: TimelineEntry[] = [];
  for (const { us, line } of entries) {
    const last = joined.at(-1);
    if (isStep(line) && isStep(last?.line))
      joined.splice(-1, 1, { ...last, line: { ...last.line, what: `${last.line.what}, ${line.what}` } });
    else joined.push({ us, line });
  }
  return joined;
}

function entryLines({ us, line }: TimelineEntry, report: Report, layout: ReportLayout): readonly string[] {
  switch (line.kind) {
    case 'answer':
    case 'unserved':
      return resultLines(line, us - line.startUs, report, layout);
    case 'action':
    case 'step':
      return actionLines(line, layout);
    case 'reaction':
      return reactionLines(line, layout);
    default:
      return wrapText(line.what, layout.width).map(layout.palette[STYLES[line.kind]]);
  }
}

function actionLines({ what, hit, nothingBecause }: ActionLine, { palette, width }: ReportLayout): readonly string[] {
  const remark = nothingBecause === null ? hit : `nothing happened: ${nothingBecause}`;
  const lines = wrapText(remark === undefined ? what : `${what} (${remark})`, width);
  return lines.map(nothingBecause === null ? palette.heading : palette.warning);
}

function reactionLines(line: ReactionLine, { width }: ReportLayout): readonly string[] {
  const lines = wrapWithEnding(formatChange(line), formatFollowers(line), width - 2);
  return lines.map((text, index) => `${index === 0 ? '↳' : ' '} ${text}`);
}

function resultLines(line: AnswerLine | UnservedLine, waitUs: number, { transcript }: Report, layout: ReportLayout) {
  const { at, result, answer, why } = line;
  const { palette, width } = layout;
  // The number is what `why` takes. An unserved request has none, and only its kind.
  const isNumbered = transcript.answers !== 'some' || result.class === 'wrong' || result.class === 'noResult';
  const question =
    line.kind === 'answer' ? `${isNumbered ? `#${line.id} ` : ''}${line.question}` : nameOperation(line.operation);
  const verdict = ` ${paintResult(result, layout)}${waitUs === 0 ? '' : ` after ${formatInstant(waitUs)}`}`;
  const head = wrapWithEnding(at === '' ? question : `${at}: ${question}`, verdict, width - GAP.length);
  const reason = (why === null ? [] : why.split(/\s+/)).map(palette.bad).join(' ');
  return [
    ...head.map((text, index) => (index === 0 ? text : GAP + text.trimStart())),
    ...(answer === null ? [] : responseLines(answer, layout)),
    ...wrapWithEnding(reason, formatFollowers(line), width - GAP.length).map((text) => GAP + text),
  ];
}

/** The ending is never broken. */
function wrapWithEnding(text: string, ending: string, width: number): readonly string[] {
  return fillLines([...(text.match(/\S+/g) ?? []), ...(ending === '' ? [] : [ending])], ' ', width);
}

function paintResult(result: Result, { palette }: ReportLayout): string {
  const text = formatResult(result);
  if (result.class === 'unfinished') return palette.warning(`… ${text}`);
  if (result.judged === false) return palette.dim(`– ${text}`);
  return result.class === 'correct' ? palette.good(`✓ ${text}`) : palette.bad(`✗ ${text}`);
}

function responseLines({ text, table }: ResponseText, layout: ReportLayout): readonly string[] {
  const lines = text === '' ? [] : hangingIndent('→ ', text, GAP.length, layout.width);
  return table === undefined ? lines : [...lines, ...responseTableLines(table, 2 * GAP.length, layout)];
}

function leftOutLines({ transcript }: Report, { palette, width }: ReportLayout): readonly string[] {
  const { leftOut, answers, only, lines, reactionsLeftOut = 0 } = transcript;
  const others = leftOut - sumOf(lines, (line) => (line.kind === 'answer' ? (line.similar ?? 0) : 0));
  const hint = answers === 'some' && only.length === 0 ? ': --results all' : '';
  const notes = [
    ...(others === 0 || answers === 'none' ? [] : [`${counted(others, 'more request')}${hint}`]),
    ...(reactionsLeftOut === 0 ? [] : [`${counted(reactionsLeftOut, 'more reaction')}: --log`]),
  ];
  return paragraph(notes.join('; '), GAP.length, width).map(palette.dim);
}
