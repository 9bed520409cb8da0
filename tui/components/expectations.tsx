/** The expectations of the scenario, and warnings: summed up in one row, and in full in a panel. */
import { showsOtherRun } from '../../player/lesson/figure.ts';
import type { ExpectationStatus } from '../../player/view/expectations.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { keyLabel } from '../keys/bindings.ts';
import { isCalm, scrollOf } from '../model/ui.ts';
import { fitGroups, spansWidth } from '../screen/spans.ts';
import { BAD, FAINT, GOOD, MUTED, PLAIN, type Span, STRONG, WARN } from '../screen/style.ts';
import { wrap } from '../screen/width.ts';
import { keySpans, Panel, type PanelProps, ScrollView } from './panel.tsx';
import { RATING_SYMBOLS } from './symbols.ts';
import { SplitRow } from './text.tsx';

/** The most interesting ones first. */
const GROUPS = [
  { rating: 'wrong', symbol: RATING_SYMBOLS.wrong, word: () => 'failed' },
  { rating: 'shown', symbol: RATING_SYMBOLS.shown, word: () => 'violated as expected' },
  { rating: 'right', symbol: RATING_SYMBOLS.right, word: (count: number) => (count === 1 ? 'holds' : 'hold') },
  { rating: null, symbol: ['…', MUTED], word: () => 'pending' },
] as const;

function groupExpectations(expectations: readonly ExpectationStatus[]) {
  const groups = GROUPS.map((group) => ({
    ...group,
    own: expectations.filter(({ rating }) => rating === group.rating),
  }));
  return groups.filter(({ own }) => own.length > 0);
}

export function ExpectationsSummary({ ui, view, size }: PanelProps) {
  const groups = groupExpectations(showsOtherRun(ui.figure) ? [] : view.expectations);
  const counts = groups.map(({ symbol: [glyph, style], word, own }): Span[] => [
    [`${glyph} ${own.length} ${word(own.length)}${style === GOOD && !view.finished ? ' so far' : ''}`, style],
  ]);
  if (view.warnings.length > 0)
    counts.unshift([[`! ${counted(view.warnings.length, 'warning')} (${keyLabel('show expectations')})`, WARN]]);
  const [worst] = groups;
  const isViolated = worst?.rating === 'wrong' || worst?.rating === 'shown';
  // Otherwise a green count beside a red result would look like a contradiction.
  const isTolerated = view.wrongResults.length > 0 && !view.finished && ui.lesson === null;
  const remark = isViolated ? worst.own[0].text : isTolerated ? 'wrong results are allowed' : '';
  const name: Span[] = remark === '' ? [] : [[`(${remark})`, MUTED]];
  const isInLesson = ui.lesson !== null;
  const seed = isCalm(ui, view) ? '' : `seed ${view.about.seed}  `;
  const right: Span[] =
    isInLesson || view.isDemonstration ? [] : [[`${seed}event #${formatNumber(view.events)} `, FAINT]];
  if (counts.length === 0)
    return (
      <SplitRow
        columns={size.columns}
        left={[[isInLesson ? '' : ' No expectations in this scenario', FAINT]]}
        right={right}
      />
    );
  const labelled = (label: string, columns: number) => fitGroups([[[label, STRONG]], ...counts], columns);
  // The label is shortened before a count is left out.
  const whole = labelled(' Expectations', Infinity);
  const left = spansWidth(whole) <= size.columns ? whole : labelled(' Expect', size.columns);
  const hint =
    isInLesson || view.warnings.length > 0 ? [] : keySpans([[keyLabel('show expectations'), 'list']]).slice(1);
  // The number of the event matters only to a user who steps.
  const position = ui.pace.playing && remark !== '' ? [] : right;
  const room = size.columns - spansWidth(position) - 1;
  // The name of a violated expectation must not follow the count of those that hold.
  const at = isViolated ? Number(view.warnings.length > 0) + 1 : counts.length;
  const named = fitGroups([[[' Expectations', STRONG]], ...counts.toSpliced(at, 0, name)], Infinity);
  const first = remark !== '' && spansWidth(named) <= room ? named : left;
  const longer = fitGroups(hint.length > 0 ? [first, hint] : [first], room);
  return longer.length === 0 ? (
    <SplitRow columns={size.columns} left={left} />
  ) : (
    <SplitRow columns={size.columns} left={longer} right={position} />
  );
}

export function Expectations(props: PanelProps) {
  const { ui, view, size } = props;
  const warnings = view.warnings.flatMap((text) =>
    wrap(text, size.columns - 3).map((line, row): Span[] => [[`${row === 0 ? '!' : ' '} ${line}`, WARN]]),
  );
  const expectations = groupExpectations(view.expectations).flatMap(({ symbol: [glyph, style], own }) =>
    own.flatMap(({ text, note, rating }) => [
      ...wrap(text, size.columns - 3).map((line, row): Span[] => [
        [row === 0 ? `${glyph} ` : '  ', style],
        [line, rating === 'wrong' ? BAD : PLAIN],
      ]),
      ...(note === '' ? [] : wrap(note, size.columns - 5).map((line): Span[] => [[`    ${line}`, MUTED]])),
    ]),
  );
  const lines = [...warnings, ...expectations];
  return (
    <Panel
      {...props}
      name="expectations"
      title="Expectations"
      note={[['what the scenario requires', MUTED]]}
      keys={[['↑↓', 'scroll']]}
    >
      <ScrollView
        lines={lines.length === 0 ? [[['The scenario has no expectations.', MUTED]]] : lines}
        first={scrollOf(ui, 'expectations')}
        size={size}
      />
    </Panel>
  );
}
