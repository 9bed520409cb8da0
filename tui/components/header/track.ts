/** The track of the timeline: how far the run is, with its faults, recoveries, failures and bookmarks. */

import { type EventMarker, isIdleFault } from '../../../player/playback/event-markers.ts';
import { isChurn } from '../../../player/steps/describe.ts';
import type { ViewModel } from '../../../player/view/view-model.ts';
import { accent, faint, type Line, styled, warn } from '../../screen/spans.ts';
import { ACCENT, bold, FAINT, type Span } from '../../screen/style.ts';
import { markerSymbol } from '../symbols.ts';

const [PAST, AHEAD, RECOVERING, RECOVERED, FAULT] = ['━', '─', '▒', '✓', '▾'];
/** Where several marks share a cell, a later one of these wins. Faults of churn are many, so they hide nothing. */
const RANKS = [PAST, AHEAD, RECOVERING, 'churn', '⚑', '✗', FAULT];

/** What lies ahead is faint. */
export function drawTrack(view: ViewModel, columns: number, { omitsChurn }: { readonly omitsChurn: boolean }): Line {
  const now = findCell(view.nowUs, view, columns);
  const cells = Array.from({ length: columns }, (_, cell): Span => (cell <= now ? accent(PAST) : faint(AHEAD)));
  const recoveries = listRecoveries(view);
  for (const { fromUs, timeUs } of recoveries)
    cells.fill(warn(RECOVERING), findCell(fromUs, view, columns), findCell(timeUs, view, columns) + 1);
  drawMarkers(cells, view, omitsChurn);
  for (const recovery of recoveries.filter(({ hasRecovered }) => hasRecovered)) {
    // A short recovery ends in the cell of its fault.
    const own = findCell(recovery.timeUs, view, columns);
    const cell = [own, own + 1].find((each) => [PAST, AHEAD, RECOVERING].includes(cells[each]?.[0]));
    if (cell !== undefined) cells[cell] = markerSymbol(recovery);
  }
  cells[now] = styled(view.finished ? '┫' : '●', bold(ACCENT));
  return cells;
}

/** Under churn, some repair is nearly always under way, and its span would cover the whole track. */
function listRecoveries(view: ViewModel): ViewModel['recoveries'] {
  const hasChurn = view.chapters.some(isChurnFault);
  return view.recoveries.filter(({ hasRecovered }) => hasRecovered || !hasChurn);
}

function drawMarkers(cells: Span[], view: ViewModel, omitsChurn: boolean): void {
  const shranks = cells.map(() => 0);
  for (const marker of [...view.chapters, ...view.wrongResults]) {
    if (isIdleFault(marker) || (omitsChurn && isChurnFault(marker))) continue;
    const cell = findCell(marker.timeUs, view, cells.length);
    const [glyph, style] = markerSymbol(marker);
    const rank = RANKS.indexOf(isChurnFault(marker) ? 'churn' : glyph);
    if (rank < shranks[cell]) continue;
    shranks[cell] = rank;
    cells[cell] = styled(glyph, marker.event > view.events ? FAINT : style);
  }
}

const isChurnFault = (marker: EventMarker) => marker.kind === 'fault' && isChurn(marker);

/** The moment of a cell: that of its mark, if it has one. */
export function findTimeOfCell(cells: Line, cell: number, view: ViewModel): number {
  const [glyph] = cells[cell];
  const isAt = (timeUs: number, at: number) => findCell(timeUs, view, cells.length) === at;
  const marked =
    glyph === RECOVERED
      ? view.recoveries.findLast(({ timeUs }) => isAt(timeUs, cell) || isAt(timeUs, cell - 1))
      : [...view.wrongResults, ...view.chapters].find(
          (each) => isAt(each.timeUs, cell) && markerSymbol(each)[0] === glyph,
        );
  return marked?.timeUs ?? Math.round((cell / (cells.length - 1)) * view.about.durationUs);
}

function findCell(us: number, { about }: ViewModel, cells: number): number {
  return Math.min(cells - 1, Math.floor((us / about.durationUs) * cells));
}
