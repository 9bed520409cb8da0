/**
 * Builds the view model, and keeps it until it is stale. React asks for the state several times in
 * each frame, and needs the same object as long as nothing has changed.
 *
 * The view is built from the run and from `ViewInputs`, and is stale if the version of the run or
 * one of the inputs differs. Inputs are immutable, so identity is enough. To make the view depend
 * on more of the session, add an input: `build` gets no other access to it.
 */

import { isShallowEqual, memoize } from '../../sim/base/collections.ts';
import type { Address, OperationRecord, Simulation } from '../../sim/index.ts';
import { tellStory } from '../headline/headline.ts';
import { Panes } from '../headline/panes.ts';
import { chooseByTurn, chooseRequest } from '../headline/side-request.ts';
import { readStory, type Story } from '../headline/storyteller.ts';
import { readTurn, TURN_US, type Turn } from '../headline/turns.ts';
import { adaptToLesson } from '../lesson/conceal.ts';
import type { LessonProgress } from '../lesson/progress.ts';
import { type TracedMessage, traceExplanation } from '../step-by-step/request-trace.ts';
import type { PlaybackStep } from '../step-by-step/step.ts';
import type { Player } from '../time-travel/player.ts';
import type { RunVersion } from '../time-travel/runner.ts';
import type { PlacedBookmark } from '../timeline/bookmarks.ts';
import { isWrong as isWrongMarker } from '../timeline/event-markers.ts';
import { buildViewModel } from '../view-model/build-view-model.ts';
import type { Statistics, StatisticsCache } from '../view-model/statistics.ts';
import type { ViewModel } from '../view-model/view-model.ts';
import type { ExplanationView } from '../why/explainer.ts';
import { plainText } from '../wording/rich-text.ts';
import { canProlong } from './branch-end.ts';
import type { SessionContext } from './context.ts';
import { explainNoEdits, isDemonstration } from './options.ts';

interface ViewInputs {
  readonly statistics: Statistics;
  readonly selected: Address | null;
  readonly bookmarks: readonly PlacedBookmark[];
  readonly followed: OperationRecord | null;
  readonly isOwn: boolean;
  readonly isDetailed: boolean;
  readonly showsFiles: boolean | undefined;
  /** Null unless a large ring has a close-up beside it. */
  readonly panes: Panes | null;
  /** Whether the screen is about the followed request, a step or a violation, so that no story takes its place. */
  readonly hasPriority: boolean;
  readonly step: PlaybackStep | null;
  /** See `Follower.heldAt`. */
  readonly heldAt: number | null;
  readonly explanation: ExplanationView | null;
  /** Whether the run is at the event that is explained. */
  readonly isAtExplained: boolean;
  readonly lesson: LessonProgress | null;
  /** Whether the run is playing, seeking or searching. */
  readonly isBusy: boolean;
  /** Virtual time for each unit of real time; null unless the run plays at such a speed. */
  readonly speedFactor: number | null;
}

/** How long a lost message and a stopped process stay in the picture, in real time. */
const LOSS_VISIBLE_US = 700_000;
const STOPPED_VISIBLE_US = 3_000_000;
/** How long arrows outlast their messages: in virtual time, and in real time if the run is faster. */
const ARROW_VISIBLE_US = 2_000_000;
/** Beside a close-up, the arrows stay for the whole turn of their request, which may begin late. */
const ARROW_IN_PANE_US = 3 * TURN_US;
/** At a higher speed, turns are too short to read, so the follower chooses in real time. */
const MAX_SPEED_FOR_TURNS = 2;
/** At a higher speed, nobody could look at a wrong result, and the close-up shows only the present. */
const MAX_SPEED_FOR_HISTORY = 20;

export class ViewCache {
  private readonly context: SessionContext;
  private readonly statistics: StatisticsCache;
  /** Each scenario has its own. */
  private readonly findPanes = memoize((_: Simulation) => new Panes(this.context.player, this.context.texts));
  private cached: { readonly version: RunVersion; readonly inputs: ViewInputs; readonly view: ViewModel } | null = null;

  constructor(context: SessionContext, statistics: StatisticsCache) {
    this.context = context;
    this.statistics = statistics;
    // Panes are made at the start of their run.
    this.findPanes(context.player.simulation);
  }

  read(lesson: LessonProgress | null): ViewModel {
    const { player } = this.context;
    const inputs = this.collectInputs(lesson);
    const { cached } = this;
    if (cached !== null && isShallowEqual(player.version, cached.version) && isShallowEqual(inputs, cached.inputs))
      return cached.view;
    const view = build(this.context, inputs);
    // The version is read afterwards: to trace a request, `build` may seek back and refill the log.
    this.cached = { version: player.version, inputs, view };
    return view;
  }

  private collectInputs(lesson: LessonProgress | null): ViewInputs {
    const { player, driver, follower, pacer, explainer, selected, bookmarks, isDetailed } = this.context;
    const { isBusy } = driver;
    const { playing, speed } = driver.pace;
    const statistics = this.statistics.read(isBusy);
    const isFree = follower.heldAt === null && explainer.explanation === null && !driver.isSearching;
    const step = isFree ? pacer.readStep() : null;
    const isHop = step !== null && 'request' in step;
    if (isHop) follower.turnTo(step.request);
    const current = follower.current(playing && !isHop, player.isSeeking || driver.isSearching);
    const { heldAt } = follower;
    const { explanation, isAtExplained } = explainer;
    // A request that has nothing to do with the explanation would only distract.
    const isUnrelated =
      isAtExplained && heldAt === null && current?.endUs !== player.simulation.nowUs && !explainer.isAbout(current);
    const usual = isUnrelated ? null : current;
    const isOwn = usual !== null && usual.id === follower.own?.id;
    const { nowUs } = player.simulation;
    // `!` and `]` stop at the start or the end of a request, and at a violation.
    const isStoppedAt =
      !isBusy && ([usual?.startUs, usual?.endUs].includes(nowUs) || player.log.justViolated !== undefined);
    const isChosen = isOwn || isStoppedAt || follower.isChosen || !isFree || step !== null;
    const panes = lesson === null ? this.preparePanes() : null;
    const followed = panes === null || isChosen ? usual : (this.takeTurn() ?? usual);
    const isScripted = followed?.scripted === true && nowUs < (followed.endUs ?? Infinity) + ARROW_VISIBLE_US;
    return {
      statistics,
      selected,
      bookmarks,
      followed,
      isOwn,
      isDetailed,
      // The table would answer the questions of a lesson.
      showsFiles: lesson === null ? this.context.showsFiles : false,
      panes,
      hasPriority: isChosen || isScripted,
      step,
      heldAt,
      explanation,
      isAtExplained,
      lesson,
      isBusy,
      speedFactor: playing && speed.kind === 'time' ? speed.factor : null,
    };
  }

  private preparePanes(): Panes | null {
    const { options, isDetailed, driver, player } = this.context;
    const panes = this.findPanes(player.simulation);
    const isWanted = !isDetailed && !isDemonstration(options);
    const hasPanes = isWanted && options.hasRoomForPanes?.() === true && panes.isLargeRing;
    panes.history.isOn = hasPanes && !isFasterThan(MAX_SPEED_FOR_HISTORY, driver.pace);
    return hasPanes ? panes : null;
  }

  /** The request of this moment. The follower turns to it, so that keys act on the request that is drawn. */
  private takeTurn(): OperationRecord | null {
    const { player, driver, follower } = this.context;
    if (player.isSeeking || driver.pace.speed.kind === 'hops' || isFasterThan(MAX_SPEED_FOR_TURNS, driver.pace))
      return null;
    const turn = readTurn(player, true);
    const record = turn.kind === 'wrong result' ? turn.record : chooseByTurn(player, turn.sinceUs);
    if (record !== null) follower.turnTo(record.id);
    return record;
  }
}

const isFasterThan = (factor: number, { playing, speed }: SessionContext['driver']['pace']) =>
  playing && (speed.kind === 'max' || (speed.kind === 'time' && speed.factor > factor));

type Sources = Pick<SessionContext, 'player' | 'follower' | 'texts' | 'options' | 'recordings'>;

function build(sources: Sources, inputs: ViewInputs): ViewModel {
  const { player, follower, texts, options, recordings } = sources;
  const { statistics, selected, heldAt, explanation, lesson, isBusy, speedFactor, panes } = inputs;
  const { simulation } = player;
  const turn = readTurn(player, panes !== null);
  const wrong = turn.kind === 'wrong result' ? turn.record : null;
  if (!isBusy) panes?.history.complete(wrong);
  const story = chooseStory(player, turn, inputs);
  const visibleUs = panes === null ? ARROW_VISIBLE_US : TURN_US;
  const arrowsForUs = (panes === null || story !== null ? visibleUs : ARROW_IN_PANE_US) * Math.max(1, speedFactor ?? 1);
  const stepped = findStepped(inputs, player);
  const followed = story === null ? inputs.followed : chooseBesideStory(story, wrong, sources, inputs, arrowsForUs);
  const isWrong = panes !== null && followed !== null && (followed.id === wrong?.id || hasJustFailed(followed, player));
  const recentUs = story ? simulation.nowUs - story.sinceUs + 1 : STOPPED_VISIBLE_US * Math.min(speedFactor ?? 1, 10);
  const whole = buildViewModel(player, options.scenario, texts, statistics, inputs.bookmarks, {
    selected,
    followed,
    lossesForUs: LOSS_VISIBLE_US * (speedFactor ?? 0),
    recentUs: player.isAtEnd ? 0 : recentUs,
    inCloseUp: stepped === undefined ? undefined : panes?.listRecentVictims(),
    subjects: story?.subjects,
    arrowsForUs: inputs.step !== null ? Infinity : arrowsForUs,
    trace:
      followed === null ? traceExplainedSteps(inputs, simulation.events) : follower.messagesSoFar(followed, !isBusy),
    isOwn: inputs.isOwn,
    hasPriority: inputs.hasPriority || (isWrong && story === null),
    isDetailed: inputs.isDetailed,
    showsFiles: inputs.showsFiles,
    hidesSides: lesson !== null,
    repairStep: inputs.step !== null && 'repair' in inputs.step ? inputs.step : undefined,
    lessonSteps: lesson === null ? [] : recordings?.stops,
    hasStep: inputs.step !== null,
    isDemonstration: isDemonstration(options),
    isMoving: isBusy,
    canProlong: canProlong({ player, options }),
    noEdits: explainNoEdits(options),
    held: follower.heldText(texts),
    listedUpTo: heldAt ?? simulation.events,
    explained: explanation?.processes ?? null,
  });
  const built = { ...whole, ...panes?.draw(whole.scene, { story, followed, isWrong, stepped }) };
  if (story !== null) {
    const told = tellStory(story, built.scene, simulation);
    return { ...built, story: told, sentence: told.sentences.map(plainText).join(' ') || built.sentence };
  }
  return lesson === null ? built : adaptToLesson(built, lesson, simulation, texts);
}

/** At a high speed, a close-up that followed churn would only flicker. */
function chooseStory(player: Player, turn: Turn, inputs: ViewInputs): Story | null {
  const { isDetailed, hasPriority, panes, speedFactor } = inputs;
  const isTooFast = panes !== null && (speedFactor ?? 1) > MAX_SPEED_FOR_TURNS;
  return isDetailed || hasPriority ? null : readStory(player, isTooFast ? null : turn);
}

/** @param wrong the wrong result that has its turn. */
function chooseBesideStory(
  story: Story,
  wrong: OperationRecord | null,
  { player }: Sources,
  inputs: ViewInputs,
  visibleUs: number,
) {
  const { followed, panes, isBusy } = inputs;
  // Under churn, requests have turns of their own.
  if (panes !== null && story.kind === 'churn') return null;
  if (wrong !== null && story.kind === 'fault') return wrong;
  // A user who steps back from a wrong result wants to see how it came about.
  const result = panes === null && !isBusy && followed?.endUs === null && player.log.markers.findResult(followed.id);
  const stays = story.kind !== 'final' && result && isWrongMarker(result);
  return chooseRequest(story, followed, player, visibleUs) ?? (stays ? followed : null);
}

function hasJustFailed({ endUs, judgement }: OperationRecord, { simulation: { nowUs, plan } }: Player): boolean {
  return endUs === nowUs && plan.system.judge.verdicts[judgement?.verdict ?? '']?.good === false;
}

/** The process that the current step of a repair hits or changes. */
function findStepped({ step }: ViewInputs, { log }: Player): Address | undefined {
  if (step?.kind === 'fault') return log.markers.faults.findLast(({ event }) => event <= step.event)?.subjects?.[0];
  if (step?.kind !== 'change') return undefined;
  return step.repair.changes.find(({ entry }) => entry.event === step.event)?.entry.process;
}

function traceExplainedSteps({ explanation, isAtExplained }: ViewInputs, event: number): readonly TracedMessage[] {
  if (!isAtExplained || explanation === null) return [];
  // The counterexample of a missed deadline goes on after this event.
  return traceExplanation(explanation.steps.filter(({ entry }) => entry.event <= event));
}
