/** The numbers of the run: operations with their verdicts, what the judge measured, and gauges. */

import { sparkline } from '../../session/view/sparkline.ts';
import { type Gauge, type Moment, shortDuration } from '../../session/view/view-model.ts';
import { formatShare, formatValue } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/base/time.ts';
import type { MeasureReport, OperationsReport } from '../../sim/report/operations.ts';
import { keyOf } from '../keys/bindings.ts';
import { scrollOf } from '../model/ui.ts';
import { FAINT, INFO, MUTED, PLAIN, STRONG, WARN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { padded } from '../screen/width.ts';
import { Panel, type PanelProps, Scrolled } from './panel.tsx';
import { MARKS, NO_ANSWER } from './symbols.ts';

type Spans = readonly Span[];

export function Metrics(props: PanelProps) {
  const { ui, moment, size } = props;
  const lines = linesOf(moment, size.columns);
  return (
    <Panel
      {...props}
      name="metrics"
      title="Metrics"
      keys={[
        [keyOf('definitions'), 'definitions'],
        ['↑↓', 'scroll'],
      ]}
    >
      <Scrolled lines={lines} first={scrollOf(ui, 'metrics')} size={size} />
    </Panel>
  );
}

function linesOf({ about, figures, gauges, counts }: Moment, columns: number): readonly Spans[] {
  const width = Math.min(22, Math.max(12, Math.floor(columns * 0.42)));
  const asked = figures.operations.filter(({ begun, skipped }) => begun + skipped > 0);
  return [
    ...(about.measuredFromUs > 0
      ? [[[`measured from ${formatDuration(about.measuredFromUs)} on`, FAINT]] satisfies Spans]
      : []),
    ...asked.map((each) => [...named(each.plural, String(each.begun), width), ...verdictSpans(each)]),
    ...figures.measures.map((each) => [...named(each.name, '', width), ...measureSpans(each)]),
    ...gauges.map((each) => gaugeLine(each, width, columns)),
    [...named('in flight', String(counts.flying), width), [`  ${counts.lost} dropped`, counts.lost > 0 ? WARN : MUTED]],
  ];
}

const VALUE = 9;

function named(name: string, value: string, width: number): Spans {
  return [
    [`${padded(name, width)} `, MUTED],
    [value === '' ? '' : padded(value, VALUE, 'right'), STRONG],
  ];
}

function verdictSpans({ verdicts, completed, aborted, pending }: OperationsReport): Spans {
  const shares = completed + aborted === 0 ? [] : verdicts;
  return [
    ...shares.flatMap(({ verdict, good, share }): Spans => {
      const [glyph, look] = good ? MARKS.right : verdict === 'aborted' ? NO_ANSWER : MARKS.wrong;
      return [
        [` ${glyph} ${formatShare(share, 1)} `, look],
        [verdict, MUTED],
      ];
    }),
    [pending > 0 ? ` ${pending} pending` : '', INFO],
  ];
}

function measureSpans({ unit, distribution: { mean, p50, p99 } }: MeasureReport): Spans {
  return [
    [padded(valueText(mean, unit), VALUE, 'right'), STRONG],
    [' mean ', FAINT],
    [valueText(p50, unit), PLAIN],
    [' p50 ', FAINT],
    [valueText(p99, unit), PLAIN],
    [' p99', FAINT],
  ];
}

function gaugeLine({ name, definition, values }: Gauge, width: number, columns: number): Spans {
  const last = values.at(-1) ?? Number.NaN;
  const room = columns - width - VALUE - 4;
  return [
    ...named(name, Number.isFinite(last) ? valueText(last, definition.unit) : '–', width),
    [room < 4 ? '' : ` ${sparkline(values.slice(-4 * room), room)}`, INFO],
  ];
}

function valueText(value: number, unit: string): string {
  if (unit === 'us') return shortDuration(value);
  return formatValue(value, unit === 'ratio' || unit.startsWith('1/') ? unit : '', 3);
}

/** What each number means, as names with their definitions. */
export function definitionsOf({ figures, gauges }: Moment): readonly (readonly [name: string, means: string])[] {
  const known = new Set(figures.values.map(({ name }) => name));
  return [
    ...figures.operations.flatMap(({ plural, verdicts }) =>
      verdicts.map(({ verdict, description }) => [`${plural} ${verdict}`, description] as const),
    ),
    ...[...figures.measures, ...figures.values].map(({ name, description }) => [name, description] as const),
    ...gauges
      .filter(({ name }) => !known.has(name))
      .map(({ name, definition }) => [name, definition.description] as const),
  ];
}
