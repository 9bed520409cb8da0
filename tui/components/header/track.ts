/** The track of the timeline: how far the run is, with its faults, repairs, failures and bookmarks. */

import { isIdleFault } from '../../../player/timeline/event-markers.ts';
import type { EventRow } from '../../../player/view-model/highlights.ts';
import type { ViewModel } from '../../../player/view-model/view-model.ts';
import { isChurn } from '../../../player/wording/fault-text.ts';
import { accent, faint, type Line, styled, warn } from '../../screen/spans.ts';
import { ACCENT, bold, FAINT, type Span } from '../../screen/style.ts';
import { markerSymbol, RATING_SYMBOLS } from '../symbols.ts';

const [PAST, AHEAD, REPAIRING, REPAIRED, FAULT] = ['━', '─', '▒', '✓', '▾'];
/** Where several marks share a cell, a later one of these wins. Faults of churn are many, so they hide nothing. */
const RANKS = [PAST, AHEAD, REPAIRING, 'churn', '⚑', '✗', FAULT];

/** What lies ahead is faint. */
export function drawTrack(view: ViewModel, columns: number, { omitsChurn }: { readonly omitsChurn: boolean }): Line {
  const now = findCell(view.nowUs, view, columns);
  const cells = Array.from({ length: columns }, (_, cell): Span => (cell <= now ? accent(PAST) : faint(AHEAD)));
  for (const { fromUs, untilUs } of view.repairs)
    cells.fill(warn(REPAIRING), findCell(fromUs, view, columns), findCell(untilUs, view, columns) + 1);
  drawMarkers(cells, view, omitsChurn);
  for (const { untilUs } of view.repairs.filter(({ isRepaired }) => isRepaired)) {
    // A short repair ends in the cell of its fault.
    const own = findCell(untilUs, view, columns);
    const cell = [own, own + 1].find((each) => [PAST, AHEAD, REPAIRING].includes(cells[each]?.[0]));
    if (cell !== undefined) cells[cell] = RATING_SYMBOLS.right;
  }
  cells[now] = styled(view.finished ? '┫' : '●', bold(ACCENT));
  return cells;
}

const listMarks = ({ chapters, statistics }: ViewModel) => [...chapters, ...statistics.faults.badRequests];

function drawMarkers(cells: Span[], view: ViewModel, omitsChurn: boolean): void {
  const shownRanks = cells.map(() => 0);
  for (const marker of listMarks(view)) {
    if ((marker.kind === 'fault' && isIdleFault(marker)) || (omitsChurn && isChurnFault(marker))) continue;
    const cell = findCell(marker.timeUs, view, cells.length);
    const [glyph, style] = markerSymbol(marker);
    const rank = RANKS.indexOf(isChurnFault(marker) ? 'churn' : glyph);
    if (rank < shownRanks[cell]) continue;
    shownRanks[cell] = rank;
    cells[cell] = styled(glyph, 'event' in marker && marker.event > view.events ? FAINT : style);
  }
}

const isChurnFault = (marker: EventRow) => marker.kind === 'fault' && isChurn(marker);

/** The moment of a cell: that of its mark, if it has one. */
export function findTimeOfCell(cells: Line, cell: number, view: ViewModel): number {
  const [glyph] = cells[cell];
  const isAt = (timeUs: number, at: number) => findCell(timeUs, view, cells.length) === at;
  const markedUs =
    glyph === REPAIRED
      ? view.repairs.findLast(({ untilUs }) => isAt(untilUs, cell) || isAt(untilUs, cell - 1))?.untilUs
      : listMarks(view).find((each) => isAt(each.timeUs, cell) && markerSymbol(each)[0] === glyph)?.timeUs;
  return markedUs ?? Math.round((cell / (cells.length - 1)) * view.about.durationUs);
}

function findCell(us: number, { about }: ViewModel, cells: number): number {
  return Math.min(cells - 1, Math.floor((us / about.durationUs) * cells));
}
