/** Reads the view model from the run at its current position. */

import type { Address, Kinded, RichText, Simulation } from '../../sim/index.ts';
import { listLatestReactions } from '../../sim/report/reactions.ts';
import type { Scenario } from '../../sim/scenario/load.ts';
import { headerSections } from '../../sim/scenario/syntax/header.ts';
import { stallText } from '../../sim/steps/text.ts';
import { buildScene, type SceneOptions } from '../scene/scene.ts';
import { type Player, readMoment } from '../time-travel/player.ts';
import {
  type Bookmark,
  bookmarksOn,
  describeBookmark,
  listEditableBookmarks,
  type PlacedBookmark,
} from '../timeline/bookmarks.ts';
import { findLastEvent, isLostInTransit, type LogEntry } from '../timeline/log-entry.ts';
import { listEdits } from '../wording/differences.ts';
import { clipSentence, plainText } from '../wording/rich-text.ts';
import type { Texts } from '../wording/texts.ts';
import { listExpectationStatuses } from './expectations.ts';
import { listRepairSpans } from './faults.ts';
import { collectGauges, hasCurrentValues } from './gauges.ts';
import { listOperations, Suggestions } from './operation-suggestions.ts';
import { describePeer, listPeers, listRestartable } from './peers.ts';
import { describeQueue } from './queue.ts';
import { listPastFaults, listSettings } from './scenario-edits.ts';
import type { Statistics } from './statistics.ts';

import type { Flight, Loss, ProcessDetails, ViewModel } from './view-model.ts';

export interface Focus
  extends Omit<SceneOptions, 'answers' | 'isHeld' | 'violation' | 'lastStep'>,
    Pick<ViewModel, 'held' | 'isOwn' | 'canProlong' | 'isDemonstration' | 'isDetailed' | 'hasStep' | 'noEdits'> {
  readonly hasPriority?: boolean;
  /** Losses are shown for this long, in virtual time. */
  readonly lossesForUs: number;
  /** The list of results ends with this event. */
  readonly listedUpTo: number;
  /** Of these bookmarks only the title is shown, because their notes give answers away. */
  readonly lessonSteps?: readonly Bookmark[] | undefined;
}

/** More messages than this are counted, but not shown: no UI has room for them. */
const MAX_FLIGHTS = 600;
const MAX_RESULTS = 60;
const MAX_VIOLATION_LENGTH = 120;

export function buildViewModel(
  player: Player,
  scenario: Scenario,
  texts: Texts,
  statistics: Statistics,
  placed: readonly PlacedBookmark[],
  focus: Focus,
): ViewModel {
  const { simulation, log, timeline } = player;
  const { world, plan } = simulation;
  const bookmarks = bookmarksOn(timeline, placed);
  const describe = (marker: Bookmark) =>
    focus.lessonSteps?.includes(marker) ? marker.label : describeBookmark(marker.text);
  const chapters = [...log.markers.chapters, ...bookmarks].sort((a, b) => a.event - b.event);
  // A copy, because the log changes.
  const entries = log.entries.slice();
  const { peers, live, down } = listPeers(simulation);
  const { followed, trace, held, isOwn, canProlong, isDemonstration, repairStep, isMoving = false } = focus;
  const hasCurrentGauges = hasCurrentValues(simulation, isMoving);
  const [untilUs, injections] = held === null ? [simulation.nowUs, simulation.injections.length] : [];
  const results = log.markers.latestResults(focus.listedUpTo, MAX_RESULTS, untilUs, injections);
  // A result that lies ahead may name processes that do not exist yet.
  const past = results.filter(({ endUs }) => (endUs ?? 0) <= simulation.nowUs);
  const violation = writeViolation(log.justViolated);
  const stepped = entries.findLast(({ step }) => step !== null);
  const lastStep = stepped && { process: stepped.process, before: stepped.step?.before };
  const ofRepair = repairStep?.arrival ? [repairStep.arrival] : [];
  const moving = repairStep === undefined ? trace : ofRepair;
  const options = { ...focus, answers: past, violation, lastStep, isHeld: held !== null };
  const scene = buildScene(
    simulation,
    repairStep === undefined ? options : { ...options, followed: null, trace: [] },
    texts,
  );
  return {
    about: {
      title: scenario.title,
      parts: headerSections(scenario.head),
      file: scenario.file,
      system: plan.system.name,
      variant: plan.variant,
      seed: plan.seed,
      edits: listEdits(timeline, player.plan),
      durationUs: player.limitUs,
      measuredFromUs: plan.measureFromUs,
      measuredUntilUs: plan.measure?.untilUs,
    },
    nowUs: simulation.nowUs,
    events: simulation.events,
    injections: simulation.injections.length,
    firstEvent: player.firstEvent,
    fingerprint: simulation.fingerprint,
    finished: player.isAtEnd,
    isWithinInstant: simulation.nextEventUs === simulation.nowUs,
    isMoving,
    canProlong,
    isDemonstration,
    isDetailed: focus.isDetailed,
    story: null,
    closeUp: null,
    hasPriority: focus.hasPriority === true,
    hasStep: focus.hasStep,
    timeline,
    timelines: player.timelines.map((each) => ({
      timeline: each,
      parent: player.timelines.find(({ id }) => id === each.parent)?.name ?? null,
      edits: listEdits(each, player.plan),
      frontier: player.frontierOf(each),
      isCurrent: each === timeline,
      bookmarks: placed.flatMap((own) => (own.timeline.id === each.id ? describe(own.marker) : [])),
    })),
    peers,
    flights: collectFlights(simulation, texts, new Set(moving.map(({ sequence }) => sequence))),
    losses: collectLosses(entries, simulation.nowUs, simulation.events, focus.lossesForUs, texts),
    scene,
    answers: results,
    followed,
    isOwn,
    held,
    sentence: plainText(scene.now) || eventText(findLastEvent(entries), texts),
    entries,
    chapters,
    bookmarks,
    bookmarksHere: bookmarks.flatMap((marker, index) =>
      marker.event === simulation.events && marker.timeUs === simulation.nowUs ? { index, text: describe(marker) } : [],
    ),
    editableBookmarks: listEditableBookmarks(timeline, readMoment(player), placed, focus.lessonSteps),
    wrongResults: log.markers
      .wrongResults(simulation.events)
      .filter((marker) => marker.timeUs <= simulation.nowUs && marker.injections <= simulation.injections.length),
    repairs: listRepairSpans(statistics.faults.incidents, simulation.nowUs),
    reactions: listLatestReactions(simulation),
    expectations: listExpectationStatuses(simulation, statistics),
    warnings: statistics.warnings,
    statistics,
    gauges: collectGauges(simulation, hasCurrentGauges),
    hasCurrentGauges,
    counts: {
      live,
      down,
      sent: simulation.counters.sent,
      lost: simulation.counters.dropped,
      flying: simulation.counters.inFlight,
    },
    inspected: focus.selected === null || focus.selected >= world.size ? null : inspect(player, focus.selected, texts),
    operations: listOperations(plan.system),
    suggestions: new Suggestions(player),
    buttons: scenario.play?.buttons ?? [],
    processMenu: scenario.play?.menu ?? [],
    texts,
    listRestartable: () => listRestartable(peers, simulation, chapters),
    isHostDown: ({ address }) => address < world.size && !world.reachable(address, address),
    isDegraded: simulation.observers.faultLog.firings.some(({ kind, ended }) => kind === 'degrade' && ended === null),
    noEdits: focus.noEdits,
    listPastFaults: () => (focus.noEdits === null ? listPastFaults(simulation) : []),
    listSettings: () => listSettings(log.plan),
    variants: Object.keys(plan.system.variants).filter((name) => name !== plan.variant),
  };
}

function writeViolation(entry: LogEntry | undefined): RichText {
  if (entry === undefined) return [];
  const [lead, text] = entry.clause === undefined ? ['✗ ', entry.detail] : ['✗ Violation: ', `${entry.clause}.`];
  return [[lead, 'wrong'], clipSentence(text, MAX_VIOLATION_LENGTH - lead.length)];
}

function eventText(last: LogEntry | undefined, texts: Texts): string {
  if (last === undefined || last.timeUs === 0) return 'Nothing has happened yet.';
  const name = texts.name(last.process);
  return name === '' ? texts.entry(last) : `${name}: ${texts.entry(last)}`;
}

function collectFlights(simulation: Simulation, texts: Texts, followed: ReadonlySet<number>): Flight[] {
  return simulation
    .findInFlight(({ sequence }) => followed.size > 0 && followed.has(sequence), MAX_FLIGHTS)
    .map((sent) => {
      const { sequence, transport, from, to, sentAtUs, arrivesAtUs, message, transfer } = sent;
      const durationUs = arrivesAtUs - sentAtUs;
      const elapsed = durationUs === 0 ? 1 : (simulation.nowUs - sentAtUs) / durationUs;
      return {
        sequence,
        transport,
        from,
        to,
        kind: (message as Kinded).kind,
        sentAtUs,
        isFollowed: followed.has(sequence),
        arrivesAtUs,
        progress: transfer === undefined ? elapsed : transfer.sentBytes / transfer.bytes,
        ...(transfer && { transfer }),
        get text() {
          return texts.message(message) + (transfer?.isStalled ? `, ${stallText(transfer)}` : '');
        },
      };
    });
}

function collectLosses(
  entries: readonly LogEntry[],
  nowUs: number,
  event: number,
  forUs: number,
  texts: Texts,
): Loss[] {
  const losses: Loss[] = [];
  for (let i = entries.length - 1; i >= 0 && losses.length < 60; i--) {
    const entry = entries[i];
    if (entry.timeUs < nowUs - forUs && entry.event < event) break;
    if (entry.kind !== 'loss') continue;
    losses.push({
      from: entry.peer,
      to: entry.process,
      isOnTheWay: isLostInTransit(entry),
      get text() {
        return texts.entry(entry);
      },
    });
  }
  return losses.reverse();
}

function inspect(player: Player, address: Address, texts: Texts): ProcessDetails {
  const { simulation, log } = player;
  const { world } = simulation;
  const process = world.process(address);
  const { state } = process;
  const entry = log.entries.findLast((candidate) => candidate.step !== null && candidate.process === address);
  return {
    peer: describePeer(process),
    host: process.host,
    incarnation: process.incarnation,
    get state() {
      return texts.state(state);
    },
    get lastStep() {
      return entry?.step ? { entry, before: texts.state(entry.step.before) } : null;
    },
    timers: simulation.timersOf(address).map(({ timer, id, firesAtUs }) => ({
      text: id === 0 ? texts.timer(timer) : `${texts.timer(timer)} (${id})`,
      leftUs: Math.max(0, firesAtUs - simulation.nowUs),
    })),
    queue: describeQueue(simulation, address),
    waits: simulation.requestsOf(address).map(({ to, message }) => ({ to, text: texts.message(message) })),
    operations: world
      .pending()
      .filter(({ issuer }) => issuer === address)
      .map(({ operation, startUs }) => ({ text: texts.operation(operation), sinceUs: simulation.nowUs - startUs })),
  };
}
