/** The actions that choose what the view shows: the followed request, and "why?". */
import type { OperationId, OperationRecord } from '../../../sim/index.ts';
import { VIOLATION_TITLE } from '../../../sim/recording/recording.ts';
import { evaluateExpectations } from '../../../sim/report/expectations/assess.ts';
import { findFailedRequests, unservedQuestion } from '../../../sim/tools/why/failed-requests.ts';
import { expectationQuestion, type RunQuestion, type WhyQuestion } from '../../../sim/tools/why/question.ts';
import type { Player } from '../../time-travel/player.ts';
import { bookmarksOn } from '../../timeline/bookmarks.ts';
import { isOfProperty } from '../../timeline/event-markers.ts';
import { hasNoEvent } from '../../view-model/expectations.ts';
import { questionAt } from '../../why/explainer.ts';
import type { ActionOfKind } from '../action.ts';
import type { SessionContext } from '../context.ts';

const NO_OPERATION = 'No operation has begun yet.';
const ONLY_THE_TEST = 'Only the test can explain this violation. See its output.';

export function followNext({ follower, pacer, feedback }: SessionContext): void {
  pacer.hideSteps();
  if (follower.next() === null) feedback.notify(NO_OPERATION);
}

/** Goes to the end of an operation, and holds it. Null releases the held one, or else the user's own. */
export function hold({ player, driver, follower }: SessionContext, operation: OperationId | null): void {
  const marker = player.log.markers.findResult(operation ?? undefined);
  if (marker?.kind !== 'ended') {
    if (follower.heldAt === null) follower.disown();
    follower.heldAt = null;
    return;
  }
  driver.pauseIfPlaying();
  driver.halt();
  follower.hold(marker.record, player.simulation.events);
  driver.seekEvent(marker.event, marker.timeUs);
}

/** Holds the followed request, and goes to its next or previous message. */
export function stepHeldRequest({ player, driver, follower, feedback }: SessionContext, direction: 1 | -1): void {
  driver.pauseIfPlaying();
  if (follower.heldAt === null) {
    driver.halt();
    const followed = follower.current(false, false);
    if (followed !== null) follower.hold(followed, player.simulation.events);
  }
  if (follower.heldAt === null) feedback.notify(NO_OPERATION);
  else driver.seekEvent(follower.adjacentEvent(direction), follower.heldSinceUs);
}

export function explain(context: SessionContext, action: ActionOfKind<'why'>): void {
  const { driver, player, follower, explainer, feedback } = context;
  driver.halt();
  driver.pauseIfPlaying();
  const followed = follower.current(false, false);
  const held = follower.heldAt === null ? undefined : followed?.id;
  const operation = action.answer ?? held;
  const own = follower.own?.id;
  // Only the user's own request is explained as it is now. A held one is explained by its result.
  const isWaiting = followed?.endUs === null;
  const { events: event, nowUs: us } = player.simulation;
  const waiting = isWaiting ? ({ kind: 'answer', record: followed, isWaiting, event, us } as const) : null;
  const isAboutOwn =
    own !== undefined && (action.message ?? action.property) === undefined && (operation ?? own) === own;
  const isOpen = (action.message ?? action.property ?? operation ?? own) === undefined;
  const aboutRun = action.unserved
    ? unservedQuestion(player.simulation)
    : chooseUnmet(player, action.expectation, isOpen);
  const failure = (isAboutOwn ? waiting : null) ?? chooseQuestion(context, { ...action, operation: operation ?? own });
  const failedRequests = failure === null && isOpen ? findFailedRequests(player.simulation) : null;
  const question = aboutRun ?? failure ?? failedRequests ?? waiting;
  if (question === null) {
    feedback.notify(hasTestViolation(context) ? ONLY_THE_TEST : 'Nothing has gone wrong yet.');
    return;
  }
  if (question === failure && question.kind !== 'message' && question !== waiting)
    goToQuestion(context, question, operation !== undefined);
  explainer.ask(question);
}

/** Whether the run has reached the bookmark with which a test has marked the violation of its own property. */
function hasTestViolation({ player, bookmarks }: SessionContext): boolean {
  return bookmarksOn(player.timeline, bookmarks).some(
    ({ label, event }) => label.startsWith(VIOLATION_TITLE) && event <= player.simulation.events,
  );
}

/**
 * The failed expectation with this text. If the user has chosen nothing, the first that has no event,
 * unless a property was violated or the run stands at a wrong result.
 */
function chooseUnmet({ simulation, log }: Player, text: string | undefined, isOpen: boolean): RunQuestion | null {
  if (text === undefined && (!isOpen || log.markers.at(simulation.events, 'wrong').length > 0)) return null;
  const results = evaluateExpectations(simulation);
  const failed = simulation.plan.expect.filter((_, index) => results[index].result === 'failed');
  const first = results.every((each) => each.result !== 'failed' || hasNoEvent(each)) ? failed.at(0) : undefined;
  const chosen = text === undefined ? first : failed.find((each) => each.text === text);
  return chosen === undefined ? null : expectationQuestion(chosen);
}

interface Subject {
  readonly message?: number;
  readonly property?: string;
  readonly operation: OperationId | undefined;
}

/** The first of these that exists: the message, the property, the operation's result, the latest failure. */
function chooseQuestion({ player }: SessionContext, { message, property, operation }: Subject): WhyQuestion | null {
  const { simulation, log } = player;
  const { events: event, nowUs: us, world } = simulation;
  const flight = world.inFlight().find(({ sequence }) => sequence === message);
  if (flight !== undefined) return { kind: 'message', sequence: flight.sequence, event, us };
  const { markers } = log;
  const violation = markers.chapters.find((each) => isOfProperty(each, property ?? '') && each.meaning !== 'allowed');
  const isPending = world.pending().some(({ id }) => id === operation);
  const marker =
    violation ??
    markers.findResult(operation) ??
    (isPending ? null : markers.before(event + 1, 'wrong', simulation.injections.length));
  return marker && questionAt(marker);
}

/** Goes to the event in question, and follows the operation that ended there. */
function goToQuestion({ player, follower }: SessionContext, question: WhyQuestion, holds: boolean): void {
  const record = findEndedOperation(question, player);
  if (record === null) follower.release();
  else if (holds) follower.hold(record, player.simulation.events);
  else follower.show(record);
  // What the user has injected after a result is no cause of it, even at the same time.
  const { injections = Infinity } =
    (question.kind === 'answer' ? player.log.markers.findResult(record?.id) : null) ?? {};
  player.goToPosition(player.timeline, { event: question.event, injections }, question.us);
  player.finishSeek();
}

function findEndedOperation(question: WhyQuestion, { log }: Player): OperationRecord | null {
  if (question.kind === 'answer') return question.record;
  const [last] = log.markers.latestResults(question.event, 1);
  return last?.endUs === question.us ? last : null;
}
