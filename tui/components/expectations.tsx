/** The expectations of the scenario, and warnings: summed up in one row, and in full in a panel. */

import { showsOtherRun } from '../../player/lesson/figure.ts';
import type { ExpectationStatus } from '../../player/view-model/expectations.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { formatCounts } from '../../sim/report/requests.ts';
import { keyLabel } from '../keys/bindings.ts';
import { isCalm, scrollOf } from '../model/ui.ts';
import { faint, fitGroups, type Line, muted, spansWidth, strong, styled, warn } from '../screen/spans.ts';
import { BAD, GOOD, PLAIN } from '../screen/style.ts';
import { wrap } from '../screen/width.ts';
import { keySpans, SCROLL } from './key-hints.ts';
import { Panel, type PanelProps, ScrollView } from './panel.tsx';
import { RATING_SYMBOLS } from './symbols.ts';
import { SplitRow } from './text.tsx';

/** The most interesting ones first. */
const GROUPS = [
  { rating: 'wrong', symbol: RATING_SYMBOLS.wrong, word: () => 'failed' },
  { rating: 'shown', symbol: RATING_SYMBOLS.shown, word: () => 'violated as expected' },
  { rating: 'right', symbol: RATING_SYMBOLS.right, word: (count: number) => (count === 1 ? 'holds' : 'hold') },
  { rating: null, symbol: muted('…'), word: () => 'pending' },
] as const;

function groupExpectations(expectations: readonly ExpectationStatus[]) {
  const groups = GROUPS.map((group) => ({
    ...group,
    own: expectations.filter(({ rating }) => rating === group.rating),
  }));
  return groups.filter(({ own }) => own.length > 0);
}

type Group = ReturnType<typeof groupExpectations>[number];

const isViolated = (group: Group | undefined) => group?.rating === 'wrong' || group?.rating === 'shown';

export function ExpectationsSummary(props: PanelProps) {
  const { ui, view, size } = props;
  const groups = groupExpectations(showsOtherRun(ui.figure) ? [] : view.expectations);
  const counts = listCounts(groups, props);
  const position = [...requestSpans(props), ...positionSpans(props)];
  const isInLesson = ui.lesson !== null;
  if (counts.length === 0) {
    const text = isInLesson ? '' : ' No expectations in this scenario';
    return <SplitRow columns={size.columns} left={[faint(text)]} right={position} />;
  }
  const [worst] = groups;
  const hasWarnings = view.warnings.length > 0;
  const remark = chooseRemark(worst, props);
  // The number of the event matters only to a user who steps.
  const right = ui.pace.playing && remark !== '' ? [] : position;
  const room = size.columns - spansWidth(right) - 1;
  // The name of a violated expectation must not follow the count of those that hold.
  const remarkIndex = isViolated(worst) ? Number(hasWarnings) + 1 : counts.length;
  const withRemark = labelCounts(counts.toSpliced(remarkIndex, 0, [muted(`(${remark})`)]), Infinity);
  const withoutRemark = labelCounts(counts, size.columns);
  const summary = remark !== '' && spansWidth(withRemark) <= room ? withRemark : withoutRemark;
  const hint = keySpans({ key: keyLabel('show expectations'), does: 'list' }).slice(1);
  const left = fitGroups(isInLesson || hasWarnings ? [summary] : [summary, hint], room);
  if (left.length === 0) return <SplitRow columns={size.columns} left={withoutRemark} />;
  return <SplitRow columns={size.columns} left={left} right={right} />;
}

/** The calm screen lists requests only if some went wrong. Otherwise they are counted here. */
function requestSpans({ ui, view }: PanelProps): Line {
  const { counts } = view.statistics;
  if (!isCalm(ui, view) || view.wrongResults.length > 0 || counts.total === 0) return [];
  // While the run plays, the count of unfinished requests would come and go with each of them.
  return [muted(`requests: ${formatCounts({ ...counts, unfinished: 0 })}  `)];
}

/** The number of warnings, and then the size of each group. */
function listCounts(groups: readonly Group[], { view }: PanelProps): readonly Line[] {
  const counts = groups.map(({ symbol: [glyph, style], word, own }) => {
    const reservation = style === GOOD && !view.finished ? ' so far' : '';
    return [styled(`${glyph} ${own.length} ${word(own.length)}${reservation}`, style)];
  });
  if (view.warnings.length === 0) return counts;
  const warnings = warn(`! ${counted(view.warnings.length, 'warning')} (${keyLabel('show expectations')})`);
  return [[warnings], ...counts];
}

/** The label is shortened before a count is left out. */
function labelCounts(counts: readonly Line[], columns: number): Line {
  const whole = fitGroups([[strong(' Expectations')], ...counts], Infinity);
  return spansWidth(whole) <= columns ? whole : fitGroups([[strong(' Expect')], ...counts], columns);
}

function chooseRemark(worst: Group | undefined, { ui, view }: PanelProps): string {
  if (worst !== undefined && isViolated(worst)) return worst.own[0].text;
  // Otherwise a green count beside a red result would look like a contradiction.
  const isTolerated = view.wrongResults.length > 0 && !view.finished && ui.lesson === null;
  return isTolerated ? 'wrong results are allowed' : '';
}

function positionSpans({ ui, view }: PanelProps): Line {
  if (ui.lesson !== null || view.isDemonstration) return [];
  const seed = isCalm(ui, view) ? '' : `seed ${view.about.seed}  `;
  return [faint(`${seed}event #${formatNumber(view.events)} `)];
}

export function Expectations(props: PanelProps) {
  const { ui, view, size } = props;
  const warnings = view.warnings.flatMap((text) =>
    wrap(text, size.columns - 3).map((line, row) => [warn(`${row === 0 ? '!' : ' '} ${line}`)]),
  );
  const expectations = groupExpectations(view.expectations).flatMap(({ symbol: [glyph, style], own }) =>
    own.flatMap(({ text, note, rating }) => [
      ...wrap(text, size.columns - 3).map((line, row) => [
        styled(row === 0 ? `${glyph} ` : '  ', style),
        styled(line, rating === 'wrong' ? BAD : PLAIN),
      ]),
      ...(note === '' ? [] : wrap(note, size.columns - 5).map((line) => [muted(`    ${line}`)])),
    ]),
  );
  const lines = [...warnings, ...expectations];
  return (
    <Panel
      {...props}
      name="expectations"
      title="Expectations"
      note={[muted('what the scenario requires')]}
      keys={[SCROLL]}
    >
      <ScrollView
        lines={lines.length === 0 ? [[muted('The scenario has no expectations.')]] : lines}
        first={scrollOf(ui, 'expectations')}
        size={size}
      />
    </Panel>
  );
}
