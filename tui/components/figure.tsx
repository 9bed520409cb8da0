/**
 * The figure of a lesson, in place of the picture. Two runs stand side by side if there is room.
 * Otherwise both verdicts stand above one of the runs, and a key switches to the other.
 */

import type { Figure as FigureData, Pane } from '../../player/lesson/figure.ts';
import { countsText, errorLine, verdictLine } from '../../player/lesson/figure-text.ts';
import { keyLabel } from '../keys/bindings.ts';
import { COLUMNS_FOR_TWO_RUNS } from '../layout/layout.ts';
import { wrapLessonLine } from '../layout/lesson-line.ts';
import type { Ui } from '../model/ui.ts';
import { drawPicture } from '../picture/picture.ts';
import { type Line, muted, styled } from '../screen/spans.ts';
import { ACCENT, bold, FAINT, type Span } from '../screen/style.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { keySpans } from './key-hints.ts';
import { Panel, type PanelProps } from './panel.tsx';
import { drawSequence } from './sequence.ts';
import { Drawing } from './text.tsx';
import { shortDuration } from './time-text.ts';

type Comparison = Extract<FigureData, { kind: 'comparison' }>;

export function Figure({ figure, ...props }: PanelProps & { readonly figure: FigureData }) {
  const { ui, size } = props;
  return (
    <Panel {...props} name="picture" title={TITLES[figure.kind]} note={describeFigure(figure, size)}>
      <Drawing surface={drawFigure(figure, ui, size)} />
    </Panel>
  );
}

const TITLES = { sequence: 'Sequence', comparison: 'Two runs', exercise: 'Run', error: 'Figure' };

function describeFigure(figure: FigureData, { columns }: Size): Line {
  if (figure.kind === 'error' || figure.kind === 'sequence') return [];
  const at = `at ${shortDuration(figure.panes[0].view.nowUs)}`;
  if (figure.kind === 'exercise')
    return [muted(`${figure.attempt === 0 ? 'as given' : `attempt ${figure.attempt}`}, seed ${figure.seed}, ${at}`)];
  return [
    muted(at),
    ...(columns < COLUMNS_FOR_TWO_RUNS ? keySpans({ key: keyLabel('lesson other run'), does: 'other run' }) : []),
  ];
}

function drawFigure(figure: FigureData, ui: Ui, size: Size): Surface {
  if (figure.kind === 'error')
    return drawBelow(wrapLessonLine(errorLine(figure.message), size.columns - 2), null, ui, size);
  if (figure.kind !== 'comparison') return drawBelow([], figure.panes[0], ui, size);
  return size.columns < COLUMNS_FOR_TWO_RUNS ? drawOneSide(figure, ui, size) : drawBothSides(figure, ui, size);
}

function drawBothSides(figure: Comparison, ui: Ui, size: Size): Surface {
  const surface = new Surface(size);
  const columns = (size.columns - 1) >> 1;
  const headings = figure.panes.map((_, side) => headingRows(figure, side, true, columns));
  const height = Math.max(...headings.map(({ length }) => length));
  for (const [side, pane] of figure.panes.entries()) {
    const heading = Array.from({ length: height }, (_, row) => headings[side][row] ?? []);
    surface.blit(drawBelow(heading, pane, ui, { columns, rows: size.rows }), side * (columns + 1), 0);
  }
  for (let row = 0; row < size.rows; row++) surface.put(columns, row, '┊', FAINT);
  return surface;
}

function drawOneSide(figure: Comparison, ui: Ui, size: Size): Surface {
  const headings = figure.panes.flatMap((_, side) => headingRows(figure, side, side === ui.side, size.columns));
  return drawBelow(headings, figure.panes[ui.side], ui, size);
}

/** The label and the verdict; the counts only for a run that is drawn. */
function headingRows({ panes, labels }: Comparison, side: number, isShown: boolean, columns: number) {
  const label: Span = isShown ? styled(`▸ ${labels[side]}`, bold(ACCENT)) : muted(`  ${labels[side]}`);
  const counts = muted(`  ${countsText(panes[side])}`);
  return [[label], ...wrapLessonLine(verdictLine(panes[side].verdict), columns - 1), ...(isShown ? [[counts]] : [])];
}

function drawBelow(heading: readonly Line[], pane: Pane | null, ui: Ui, size: Size): Surface {
  const surface = new Surface(size);
  for (const [row, spans] of heading.entries()) surface.spans(1, row, spans);
  if (pane === null) return surface;
  const rest = { columns: size.columns, rows: Math.max(0, size.rows - heading.length) };
  const { view, sequence } = pane;
  // The selection and the marks of the dashboard belong to the lesson's own run.
  const own = { ...ui, selected: view.inspected?.peer.address ?? null, marked: [], message: null };
  surface.blit(sequence === null ? drawPicture(view, own, rest) : drawSequence(sequence, rest), 0, heading.length);
  return surface;
}
