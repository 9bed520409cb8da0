/**
 * Places the faults and bookmarks above the timeline. Faults that are close share a mark. Each
 * bookmark has its own, because a click on it is the way to edit it. All lengths are in pixels.
 */
import { tRun } from '../language/t.ts';
import type { MarkerView } from '../worker/page-state.ts';

export interface Mark {
  /** One bookmark, or faults in the order of time. */
  readonly markers: MarkerView[];
  /** The middle of its icon, from the start of the track. */
  x: number;
  /** Missing if there is no room. `shift` keeps the text within the track. */
  label?: { readonly text: string; readonly shift: number };
}

/** The smallest target for a pointer (WCAG 2.5.8). */
export const MIN_TARGET = 24;
/** Faults within this share of the run have one mark. */
const CLOSE_SHARE = 0.035;
const [LETTER_WIDTH, LABEL_GAP] = [7.5, 12];
const MAX_LABEL_LENGTH = 32;

export function placeMarks(markers: readonly MarkerView[], durationUs: number, width: number): readonly Mark[] {
  const marks = groupMarkers(markers, durationUs, width);
  spreadOut(marks, width);
  labelFaults(marks.filter(isFault), width);
  return marks;
}

const isFault = ({ markers }: Mark) => markers[0].kind === 'fault';

function groupMarkers(markers: readonly MarkerView[], durationUs: number, width: number): readonly Mark[] {
  const reach = Math.max(MIN_TARGET, CLOSE_SHARE * width);
  const marks: Mark[] = [];
  for (const marker of markers.toSorted((a, b) => a.us - b.us || a.event - b.event)) {
    const x = (width * marker.us) / durationUs;
    const group = marker.kind === 'fault' ? marks.findLast(isFault) : undefined;
    if (group !== undefined && x - group.x < reach) group.markers.push(marker);
    else marks.push({ markers: [marker], x });
  }
  return marks;
}

/** Moves marks apart, in their order. A fault leaves its time only if the bookmarks have no room. */
function spreadOut(marks: readonly Mark[], width: number): void {
  const gap = Math.min(MIN_TARGET, width / marks.length);
  let limit = width;
  for (const mark of marks.toReversed()) {
    mark.x = Math.min(mark.x, limit);
    limit = (isFault(mark) ? mark.x : limit) - gap;
  }
  let free = 0;
  for (const mark of marks) {
    mark.x = Math.max(mark.x, free);
    free = mark.x + gap;
  }
}

/** A fault gets its best label that leaves room for the next fault's, or else its shortest. */
function labelFaults(marks: readonly Mark[], width: number): void {
  const choices = marks.map((mark) => listLabels(mark).map((text) => placeLabel(text, mark.x, width)));
  let free = 0;
  for (const [index, mark] of marks.entries()) {
    const fitting = choices[index].filter(({ left }) => left >= free);
    const next = choices[index + 1] ?? [{ left: Infinity }];
    const [shortest] = fitting.toSorted((a, b) => a.right - b.right);
    const label = fitting.find(({ right }) => next.some(({ left }) => left >= right)) ?? shortest;
    if (label === undefined) continue;
    mark.label = label;
    free = label.right;
  }
}

/** The best comes first: `crash n1`, `n1`, `crash`. `+2` counts the other faults of the mark. */
function listLabels({ markers: [first, ...others] }: Mark): readonly string[] {
  const { text, target = '', action = '' } = first;
  return [tRun(text), target, tRun(action)]
    .filter((name) => name !== '' && name.length <= MAX_LABEL_LENGTH)
    .map((name) => (others.length === 0 ? name : `${name} +${others.length}`));
}

function placeLabel(text: string, x: number, width: number) {
  const length = LETTER_WIDTH * text.length;
  const left = Math.max(0, Math.min(x - length / 2, width - length));
  return { text, left, right: left + length + LABEL_GAP, shift: Math.round(left + length / 2 - x) };
}
