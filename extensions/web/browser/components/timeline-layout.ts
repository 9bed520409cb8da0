/**
 * Places the faults and bookmarks above the timeline. Faults that are close share a mark. Each
 * bookmark has its own, because a click on it is the way to edit it. Both stand at their
 * time, so a fault that a bookmark would cover stands above it. All lengths are in pixels.
 * It also chooses the failures that get a mark below the timeline.
 */
import { t, tRun } from '../language/t.ts';
import type { FailureView, MarkerView } from '../worker/page-state.ts';

export interface Mark {
  /** One bookmark, or faults in the order of time. */
  readonly markers: MarkerView[];
  /** The middle of its icon, from the start of the track. */
  x: number;
  /** Whether it stands above a bookmark. */
  readonly isRaised?: boolean;
  /** Missing if there is no room. `shift` keeps the text within the track. */
  label?: { readonly text: string; readonly shift: number };
}

/** The smallest target for a pointer (WCAG 2.5.8). */
export const MIN_TARGET = 24;
/** The width of the button of the first wrong result on a phone. */
export const FINGER_TARGET = 44;
/** Faults within this share of the run have one mark. */
const CLOSE_SHARE = 0.035;
const [LETTER_WIDTH, LABEL_GAP, ICON_REACH] = [7.5, 12, 6];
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
  const groups: Mark[] = [];
  for (const { markers, x } of faults) {
    const group = groups.at(-1);
    if (group !== undefined && x - group.x < reach) group.markers.push(...markers);
    else groups.push({ markers, x, isRaised: bookmarks.some((each) => Math.abs(each.x - x) < MIN_TARGET) });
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
      .map((text) => placeLabel(text, mark, width)),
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

/** Above its icon. A raised icon is in the row of the labels, so it has its label on a side that has room. */
function placeLabel(text: string, { x, isRaised }: Mark, width: number) {
  const length = LETTER_WIDTH * text.length;
  const beside = x + ICON_REACH + length <= width ? x + ICON_REACH : x - ICON_REACH - length;
  const start = isRaised ? beside : Math.max(0, Math.min(x - length / 2, width - length));
  const [left, right] = isRaised
    ? [Math.min(start, x - ICON_REACH), Math.max(start + length, x + ICON_REACH)]
    : [start, start + length];
  return { text, left, right: right + LABEL_GAP, shift: Math.round(start + length / 2 - x) };
}

/** A request without a result counts only if nothing was wrong. */
export function findFirstWrong(failures: readonly FailureView[]): FailureView | undefined {
  return failures.find(({ isMissing }) => !isMissing) ?? failures[0];
}

/** Leaves out the failures that would overlap. The first wrong one always stays, and may need a wider gap. */
export function keepApart(failures: readonly FailureView[], gapUs: number, firstGapUs = gapUs): readonly FailureView[] {
  const first = findFirstWrong(failures);
  if (first === undefined) return [];
  let lastUs = -Infinity;
  return failures.filter((each) => {
    const isFree = each === first || (each.us - lastUs >= gapUs && Math.abs(each.us - first.us) >= firstGapUs);
    if (isFree) lastUs = each.us;
    return isFree;
  });
}
