/** The few events of a run that matter to a viewer: faults, joins, violations and wrong results. */
import { formatReaction, type ReactionLine } from '../../sim/report/reactions.ts';
import { formatResult } from '../../sim/report/requests.ts';
import { mentions } from '../headline/headline.ts';
import { type EventMarker, earliest, isIdleFault, isWrong, latest } from '../timeline/event-markers.ts';
import { comparePositions } from '../timeline/timeline.ts';
import { describeFaults } from '../wording/fault-text.ts';
import type { BadRequestRow, FaultLineRow } from './faults.ts';
import type { ViewModel } from './view-model.ts';

export type EventRow = EventMarker | FaultLineRow | BadRequestRow | (ReactionLine & { readonly timeUs: number });

type Markers = Pick<ViewModel, 'chapters' | 'wrongResults' | 'events' | 'injections' | 'nowUs'>;

const isAhead = (marker: EventMarker, { events, injections, nowUs }: Markers) =>
  marker.event > events || marker.injections > injections || marker.timeUs > nowUs;

/**
 * Those up to now, in order. A property that may be false for a while is left out: under churn it
 * changes all the time.
 */
export function listHighlights(view: Markers): readonly EventMarker[] {
  const violated = new Set<string>();
  const notable = view.chapters.filter((marker) => {
    if (isAhead(marker, view)) return false;
    if (marker.kind === 'violated' && isWrong(marker)) violated.add(marker.label);
    if (marker.kind === 'restored' && violated.delete(marker.label)) return true;
    return marker.kind === 'fault' ? !isIdleFault(marker) : marker.kind === 'bookmark' || isWrong(marker);
  });
  return [...notable, ...view.wrongResults].sort(comparePositions);
}

/** The rows of the Events panel, the latest first. Those of one instant are in the order of the report's timeline. */
export function listEventRows(view: ViewModel): readonly EventRow[] {
  const { lines, badRequests } = view.statistics.faults;
  return [
    ...listHighlights({ ...view, wrongResults: [] }),
    ...lines.filter(({ kind }) => kind === 'over'),
    ...view.reactions.map((line) => ({ ...line, timeUs: line.startUs })),
    ...badRequests,
    ...lines.filter(({ kind }) => kind === 'repaired'),
  ]
    .sort((a, b) => a.timeUs - b.timeUs)
    .reverse();
}

export function highlightText(row: EventRow, { texts }: ViewModel): string {
  if (row.kind === 'reaction') return formatReaction(row);
  if (row.kind === 'request') return `${formatResult(row.result)}: ${texts.request(row)}`;
  if (row.kind === 'violated') return `"${row.label}" violated`;
  if (row.kind === 'fault') return describeFaults([row], (address) => texts.name(address));
  if ('what' in row) return row.what;
  return row.kind === 'restored' ? `"${row.label}" holds` : texts.marker(row);
}

/** The repair of an earlier fault would read as that of this one. Under churn, other nodes come and go too. */
export function isPartOfStory(row: EventRow, view: ViewModel): boolean {
  const { kind, sinceUs = 0, about = '' } = view.story ?? {};
  if (kind === 'fault') return row.timeUs >= sinceUs;
  return kind !== 'churn' || (row.timeUs >= sinceUs && mentions(highlightText(row, view), about));
}

export const isWrongRow = (row: EventRow) => row.kind === 'request' || (!('what' in row) && isWrong(row));

/** The first or the latest wrong result or violation up to now. */
export function findFailure(view: Markers, which: 'first' | 'latest'): EventMarker | null {
  const { chapters, wrongResults } = view;
  const violations = chapters.filter((marker) => !isAhead(marker, view) && isWrong(marker));
  return which === 'first' ? earliest(wrongResults[0], violations[0]) : latest(wrongResults.at(-1), violations.at(-1));
}
