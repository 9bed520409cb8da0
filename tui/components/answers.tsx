/** What clients asked, and the answers, the latest first. Wrong ones say why. */

import { countAnswers } from '../../session/view/statistics.ts';
import { shortDuration } from '../../session/view/view-model.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { hasJudge, isUnjudged, NOT_JUDGED } from '../../sim/contract/no-judge.ts';
import type { OperationRecord } from '../../sim/index.ts';
import { keyLabel } from '../keys/bindings.ts';
import { scrollOf } from '../model/ui.ts';
import { ACCENT, BAD, bold, MUTED, PLAIN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { Panel, type PanelProps } from './panel.tsx';
import { NO_ANSWER, RATING_SYMBOLS, UNJUDGED } from './symbols.ts';
import { Lines, TextRow } from './text.tsx';

export function Answers(props: PanelProps) {
  const { ui, view, size } = props;
  const cursor = ui.focus === 'answers' ? Math.min(scrollOf(ui, 'answers'), view.answers.length - 1) : -1;
  const first = Math.max(0, cursor - (size.rows >> 1) + 1);
  const answers = view.answers.slice(first).map((record) => answerLines(record, props));
  const lines = answers.flat().slice(0, size.rows);
  const chosen = cursor < 0 ? -1 : answers.slice(0, cursor - first).flat().length;
  return (
    <Panel
      {...props}
      name="answers"
      title="Answers"
      note={countSpans(props)}
      keys={[
        ['⏎', 'hold'],
        [keyLabel('why'), 'why'],
      ]}
    >
      {lines.length === 0 && <TextRow spans={[[' No answers yet.', MUTED]]} />}
      <Lines lines={lines} columns={size.columns} cursor={chosen} />
    </Panel>
  );
}

function countSpans({ view }: PanelProps): readonly Span[] {
  const { right, wrong, unserved, unjudged } = countAnswers(view.statistics);
  return [
    [hasJudge(view.texts.system) ? `${formatNumber(right)} right` : `${formatNumber(unjudged)} ${NOT_JUDGED}`, MUTED],
    [wrong === 0 ? '' : `, ${formatNumber(wrong)} wrong`, BAD],
    [unserved === 0 ? '' : `, ${formatNumber(unserved)} unserved`, BAD],
  ];
}

function answerLines(record: OperationRecord, { view }: PanelProps): readonly (readonly Span[])[] {
  const { texts, followed } = view;
  const { issuer, operation, outcome, judgement, startUs, endUs } = record;
  const isGood = judgement !== null && view.isGood(judgement.verdict);
  const accepted = isUnjudged(texts.system, judgement?.verdict) ? UNJUDGED : RATING_SYMBOLS.right;
  const [glyph, style] = isGood ? accepted : outcome === null ? NO_ANSWER : RATING_SYMBOLS.wrong;
  const isFollowed = record.id === followed?.id;
  const line: readonly Span[] = [
    [` ${glyph} `, style],
    [`${texts.name(issuer)}: ${texts.operation(operation)}`, isFollowed ? bold(ACCENT) : PLAIN],
    [outcome === null ? '' : ` → ${texts.outcome(outcome)}`, isGood ? MUTED : PLAIN],
    [` ${shortDuration((endUs ?? startUs) - startUs)}`, MUTED],
  ];
  if (isGood) return [line];
  const why = judgement?.why === undefined ? '' : `: ${judgement.why}`;
  return [line, [[`   ${judgement?.verdict}${why}`, style]]];
}
