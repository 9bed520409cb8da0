/**
 * Under churn, far more happens than anybody can read. So subjects take turns on the screen: a join or a
 * crash with its repair, a wrong result, or else a request. What happens during another's turn is left out.
 *
 * A turn depends only on the position in the run, and not on what was shown before.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { OperationRecord } from '../../sim/index.ts';
import { type Player, readMoment } from '../time-travel/player.ts';
import { type FaultLabels, type FaultMarker, isIdleFault } from '../timeline/event-markers.ts';
import { compareMoments } from '../timeline/timeline.ts';
import { isChurn } from '../wording/fault-text.ts';

type Happening = { readonly timeUs: number } & (
  | { readonly kind: 'change'; readonly fault: FaultMarker }
  | { readonly kind: 'wrong result'; readonly record: OperationRecord }
);

interface Span {
  readonly sinceUs: number;
  readonly untilUs: number;
}

export type Turn = Span & (Happening | { readonly kind: 'request' });

/** The turn of a request, and that of a wrong result. */
export const TURN_US = 6 * SECOND;
/** No subject gives way before this time, so that it can be read. */
const MIN_TURN_US = 4 * SECOND;
/** Wrong results have at most a third of the time. */
const BETWEEN_RESULTS_US = 3 * TURN_US;

/** For how long a fault is told. The neighbours must detect a crash before they can repair it. */
export const measureTurn = ({ detail }: FaultLabels) => (detail?.kind.startsWith('crash') ? 12 : 8) * SECOND;

/** @param hasPanes whether requests take turns too. Without a close-up, they change in real time. */
export function readTurn(player: Player, hasPanes: boolean): Turn {
  const { nowUs } = player.simulation;
  const results = hasPanes ? listToldResults(player) : [];
  const happenings = [...listChanges(player), ...results].sort((a, b) => a.timeUs - b.timeUs);
  const latest = schedule(happenings, hasPanes ? MIN_TURN_US : 0).findLast(({ sinceUs }) => sinceUs <= nowUs);
  if (latest !== undefined && nowUs < latest.untilUs) return latest;
  const sinceUs = findRequestTurn(latest?.untilUs ?? 0, nowUs);
  return { kind: 'request', sinceUs, untilUs: sinceUs + TURN_US };
}

/** The start of the turn that has this time, if requests have had the screen since `freeUs`. */
const findRequestTurn = (freeUs: number, timeUs: number) => timeUs - ((timeUs - freeUs) % TURN_US);

/**
 * Only a wrong result cuts the turn of a change short. After any turn, a request comes before the next change.
 * @param minUs for how long the subject on the screen stays in any case.
 */
function schedule(happenings: readonly Happening[], minUs: number): readonly Turn[] {
  const turns: Turn[] = [];
  for (const happening of happenings) {
    const { timeUs } = happening;
    const last = turns.at(-1);
    if (happening.kind === 'change' && last !== undefined && timeUs < last.untilUs + MIN_TURN_US) continue;
    const isFree = last === undefined || timeUs >= last.untilUs;
    const shownUs = isFree ? findRequestTurn(last?.untilUs ?? 0, timeUs) : last.sinceUs;
    const sinceUs = Math.max(timeUs, shownUs + minUs);
    const untilUs = happening.kind === 'change' ? timeUs + measureTurn(happening.fault) : sinceUs + TURN_US;
    turns.push({ ...happening, sinceUs, untilUs });
  }
  return turns;
}

/** The joins and crashes of churn so far. A leave needs no repair. */
function listChanges(player: Player): readonly Happening[] {
  const here = readMoment(player);
  return player.log.markers.faults
    .filter((each) => isChurn(each) && !isIdleFault(each) && each.detail?.kind !== 'leave')
    .filter((each) => compareMoments(each, here) <= 0)
    .map((fault) => ({ kind: 'change', timeUs: fault.timeUs, fault }));
}

/**
 * The wrong results so far that get a turn.
 * @param ending an operation that is ending with a bad verdict, and may have no marker yet.
 */
export function listToldResults({ log, simulation }: Player, ending?: OperationRecord) {
  const { events, nowUs } = simulation;
  const marked = log.markers.wrongResults(events).flatMap((marker) => (marker.kind === 'ended' ? marker.record : []));
  const told: Extract<Happening, { kind: 'wrong result' }>[] = [];
  for (const record of ending === undefined ? marked : [...marked, ending]) {
    const timeUs = record.endUs ?? nowUs;
    const isDue = timeUs >= (told.at(-1)?.timeUs ?? -Infinity) + BETWEEN_RESULTS_US;
    if (record.outcome !== null && timeUs <= nowUs && isDue) told.push({ kind: 'wrong result', timeUs, record });
  }
  return told;
}
