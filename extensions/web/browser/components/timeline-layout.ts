/**
 * Places the faults and bookmarks above the timeline. Faults that are close share a mark. Each
 * bookmark has its own, because a click on it is the way to edit it. A bookmark stands at its
 * time, and a fault that it would cover stands beside it. All lengths are in pixels.
 */
import { t, tRun } from '../language/t.ts';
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
const [MAX_LABEL_LENGTH, MAX_LISTED] = [32, 3];

export function placeMarks(markers: readonly MarkerView[], durationUs: number, width: number): readonly Mark[] {
  const all = markers
    .toSorted((a, b) => a.us - b.us || a.event - b.event)
    .map((marker): Mark => ({ markers: [marker], x: (width * marker.us) / durationUs }));
  const bookmarks = all.filter((mark) => !isFault(mark));
  spreadOut(bookmarks, width);
  const faults = groupFaults(all.filter(isFault), bookmarks, width);
  labelFaults(faults, width);
  return [...faults, ...bookmarks].sort((a, b) => a.x - b.x);
}

const isFault = ({ markers }: Mark) => markers[0].kind === 'fault';

function groupFaults(faults: readonly Mark[], bookmarks: readonly Mark[], width: number): readonly Mark[] {
  const reach = Math.max(MIN_TARGET, CLOSE_SHARE * width);
  const isFree = (x: number) =>
    x >= 0 && x <= width && bookmarks.every((each) => Math.abs(each.x - x) > MIN_TARGET - 0.01);
  const beside = bookmarks.flatMap(({ x }) => [x - MIN_TARGET, x + MIN_TARGET]).filter(isFree);
  const groups: Mark[] = [];
  for (const { markers, x: own } of faults) {
    const [x = own] = isFree(own) ? [] : beside.toSorted((a, b) => Math.abs(a - own) - Math.abs(b - own));
    const group = groups.at(-1);
    if (group !== undefined && x - group.x < reach) group.markers.push(...markers);
    else groups.push({ markers, x });
  }
  return groups;
}

/** Moves bookmarks that would cover each other apart, in their order. */
function spreadOut(marks: readonly Mark[], width: number): void {
  const gap = Math.min(MIN_TARGET, width / marks.length);
  for (const [index, mark] of marks.entries())
    mark.x = Math.min(
      Math.max(mark.x, index === 0 ? 0 : marks[index - 1].x + gap),
      width - (marks.length - 1 - index) * gap,
    );
}

/** A fault gets its best label that leaves room for the next fault's, or else its shortest. */
function labelFaults(marks: readonly Mark[], width: number): void {
  const choices = marks.map((mark, index) =>
    listLabels(mark, marks[index - 1])
      .filter((text) => text !== '' && text.length <= MAX_LABEL_LENGTH)
      .map((text) => placeLabel(text, mark.x, width)),
  );
  let free = 0;
  for (const [index, mark] of marks.entries()) {
    const fitting = choices[index].filter(({ left }) => left >= free);
    const next = choices[index + 1]?.length ? choices[index + 1] : [{ left: Infinity }];
    const [shortest] = fitting.toSorted((a, b) => a.right - b.right);
    const label = fitting.find(({ right }) => next.some(({ left }) => left >= right)) ?? shortest;
    if (label === undefined) continue;
    mark.label = label;
    free = label.right;
  }
}

/**
 * The best comes first: `crash n1`, `n1`, `crash`; or for several, `crash n1, crash n2`, `2 faults`.
 * Continuous churn is named once, at its start.
 */
function listLabels({ markers }: Mark, previous: Mark | undefined): readonly string[] {
  const [{ text, target = '', action = '' }] = markers;
  const isChurn = (some: readonly MarkerView[] = []) => some.length > 0 && some.every((each) => each.isChurn);
  if (isChurn(markers) && isChurn(previous?.markers) && (previous?.markers.length ?? 0) > 1) return [];
  if (markers.length === 1) return [tRun(text), target, tRun(action)];
  if (isChurn(markers)) return [t('churn')];
  const texts = markers.length > MAX_LISTED ? [] : markers.map((each) => tRun(each.text));
  return [texts.join(', '), t('{n} fault|{n} faults', { n: markers.length })];
}

function placeLabel(text: string, x: number, width: number) {
  const length = LETTER_WIDTH * text.length;
  const left = Math.max(0, Math.min(x - length / 2, width - length));
  return { text, left, right: left + length + LABEL_GAP, shift: Math.round(left + length / 2 - x) };
}
