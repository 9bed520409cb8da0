/**
 * The request that is drawn beside another subject: during a story, or beside the close-up of a large
 * ring. Unlike the choice of the `Follower`, it depends only on the position in the run.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { OperationId, OperationRecord } from '../../sim/index.ts';
import { traceRequest } from '../step-by-step/request-trace.ts';
import type { Player } from '../time-travel/player.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import type { Story } from './storyteller.ts';
import { TURN_US } from './turns.ts';

/** Each has to be traced through the log. */
const MAX_CANDIDATES = 6;
/** The request that a lost message belongs to, if any. Many frames ask for the same one. */
const victims = new WeakMap<LogEntry, OperationId | undefined>();
/** A request that began so shortly before a turn can have that turn, and its result is seen for this long. */
const LEAD_US = SECOND;

/**
 * During a story, only a request that meets the fault is drawn. It shows what the fault costs.
 * @param followed the request that the screen would show without a story.
 * @param visibleUs a request stays for this long after its result.
 */
export function chooseRequest(story: Story, followed: OperationRecord | null, player: Player, visibleUs: number) {
  // At the end, the last request of a script is a result of the run. That of a workload is an accident.
  if (story.kind === 'final') return followed?.scripted ? followed : null;
  const hurt = findHurtRequest(story, player, visibleUs);
  if (hurt !== null || !followed?.scripted) return hurt;
  // A script has few requests, so one that has met the fault stays after its result.
  return meetsFault(followed, story.subjects, player) ? followed : null;
}

/** Whether one of the request's messages to those processes was lost, or got no response in time. */
function meetsFault(record: OperationRecord, subjects: Story['subjects'], { log }: Player): boolean {
  const messages = traceRequest(record, log.entries);
  return messages.some(({ kind, to, failure }) => subjects.includes(to) && (kind === 'loss' || failure !== undefined));
}

/** A request that has just got a wrong result, or else one that has just met the fault. */
function findHurtRequest({ sinceUs, subjects }: Story, player: Player, visibleUs: number): OperationRecord | null {
  const { simulation, log } = player;
  const { events, nowUs, injections, world } = simulation;
  const fromUs = Math.max(sinceUs, nowUs - visibleUs);
  const isRecent = ({ endUs }: OperationRecord) => endUs === null || (fromUs <= endUs && endUs <= nowUs);
  const wrong = log.markers.wrongResults(events).at(-1);
  if (wrong?.kind === 'ended' && isRecent(wrong.record)) return wrong.record;
  const loss = log.entries.findLast(
    ({ timeUs, kind, process, peer }) =>
      timeUs < fromUs ||
      (kind === 'loss' && subjects.includes(process)) ||
      (kind === 'failure' && subjects.includes(peer)),
  );
  if (loss === undefined || loss.timeUs < fromUs) return null;
  const sender = loss.kind === 'loss' ? loss.peer : loss.process;
  const ended = log.markers.latestResults(events, 4 * MAX_CANDIDATES, nowUs, injections.length).filter(isRecent);
  const candidates = [...ended, ...world.pending().slice(0, MAX_CANDIDATES)]
    .filter(({ startUs, endUs }) => startUs <= loss.timeUs && loss.timeUs <= (endUs ?? Infinity))
    .sort((a, b) => Number(b.issuer === sender) - Number(a.issuer === sender));
  const isHurt = (record: OperationRecord) => meetsFault(record, subjects, player);
  if (!victims.has(loss)) victims.set(loss, candidates.slice(0, MAX_CANDIDATES).find(isHurt)?.id);
  return candidates.find(({ id }) => id === victims.get(loss)) ?? null;
}

/**
 * The request of the turn that began at that time: the newest one then, or else the first one since. A slow
 * request gets a second turn, and one of the script comes before those of a workload. Null if there was none yet.
 */
export function chooseByTurn(player: Player, sinceUs: number): OperationRecord | null {
  const { nowUs, world } = player.simulation;
  const recent = [...listResultsBackTo(sinceUs - TURN_US - LEAD_US, player), ...world.pending()];
  recent.sort((a, b) => a.id - b.id);
  const findAt = (timeUs: number) =>
    recent.findLast(({ startUs }) => timeUs - LEAD_US <= startUs && startUs < timeUs) ??
    recent.find(({ startUs }) => timeUs <= startUs && startUs < timeUs + TURN_US);
  const endsAfter = ({ endUs }: OperationRecord, timeUs: number) => endUs === null || endUs > timeUs;
  const scripted = recent.findLast((each) => each.scripted && endsAfter(each, nowUs - TURN_US));
  const earlier = findAt(sinceUs - TURN_US);
  const slow = earlier !== undefined && endsAfter(earlier, sinceUs - LEAD_US) ? earlier : undefined;
  return scripted ?? slow ?? findAt(sinceUs) ?? earlier ?? recent.at(-1) ?? null;
}

/** The latest first. It also has some earlier ones. */
function listResultsBackTo(timeUs: number, player: Player, limit = 100): readonly OperationRecord[] {
  const { events, nowUs, injections } = player.simulation;
  const found = player.log.markers.latestResults(events, limit, nowUs, injections.length);
  return (found[limit - 1]?.endUs ?? timeUs) <= timeUs ? found : listResultsBackTo(timeUs, player, 4 * limit);
}
