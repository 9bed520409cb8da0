/**
 * What the page shows, as plain data. The run is in a worker; this is what the worker sends for each
 * frame. It is made from the same state that the terminal shows.
 */

import { type Entry, type EntryKind, isLostOnTheWay, type Mark } from '../session/event-log.ts';
import { type AnswerCounts, answerCounts } from '../session/figures.ts';
import { type Filter, lastPassing, NO_FILTER, parseFilter } from '../session/filter.ts';
import type { Marker } from '../session/markers.ts';
import type {
  About,
  Flight,
  Gauge,
  Inspected,
  LineFacts,
  Loss,
  Moment,
  OperationFacts,
  Peer,
} from '../session/moment.ts';
import { busiest, lanesOf, latestRows, senderRows } from '../session/space-time.ts';
import type { ExpectationStanding } from '../session/standing.ts';
import type { Finding, SessionState } from '../session/state.ts';
import type { Texts } from '../session/texts.ts';
import { type Choice, choices } from '../session/what-if.ts';
import type { Explanation } from '../session/why.ts';
import type { OperationRecord } from '../sim/index.ts';
import { type LessonChoice, lessonPanel } from '../sim/recording/lesson.ts';
import { headline } from '../sim/report/format.ts';

export interface PageState {
  readonly about: About;
  readonly nowUs: number;
  readonly events: number;
  readonly fingerprint: string;
  readonly finished: boolean;
  readonly playing: boolean;
  /** Virtual time over real time; null at full speed. */
  readonly factor: number | null;
  /** How much of a long jump is done, from 0 to 1; null if there is none. */
  readonly travelling: number | null;
  readonly sentence: string;
  readonly peers: readonly Peer[];
  readonly flights: readonly Flight[];
  readonly losses: readonly Loss[];
  readonly scene: Moment['scene'];
  readonly selected: number | null;
  readonly inspected: PlainInspected | null;
  readonly followed: PlainAnswer | null;
  readonly held: string | null;
  readonly answers: readonly PlainAnswer[];
  readonly counts: AnswerCounts;
  readonly standings: readonly ExpectationStanding[];
  readonly markers: readonly PlainMarker[];
  /** The latest events that pass the filter, oldest first. */
  readonly log: readonly PlainEntry[];
  /** What is wrong with the text of the filter, or null. */
  readonly filterError: string | null;
  readonly spaceTime: PlainDiagram;
  readonly gauges: readonly Gauge[];
  readonly lines: readonly PlainLine[];
  readonly whatIf: readonly Choice[];
  /** What the selected process can be asked. */
  readonly operations: readonly OperationFacts[];
  readonly explanation: PlainExplanation | null;
  readonly lesson: PlainLesson | null;
  readonly notice: { readonly text: string; readonly tone: string } | null;
  readonly finding: Finding | null;
}

export interface PlainLine {
  readonly id: number;
  readonly name: string;
  readonly parent: number | null;
  readonly isCurrent: boolean;
  /** The last event that was shown. */
  readonly seenUpTo: number;
  /** What the user changed on this line, and not on its parent. */
  readonly changes: readonly { readonly text: string; readonly afterEvent: number }[];
}

export interface PlainAnswer {
  readonly id: number;
  readonly issuer: number;
  readonly at: string;
  readonly question: string;
  readonly answer: string;
  /** As the protocol gave it. */
  readonly outcome: unknown;
  /** Null while there is no answer. */
  readonly verdict: string | null;
  readonly good: boolean;
  readonly why: string | null;
  readonly startUs: number;
  readonly endUs: number;
}

export interface PlainMarker {
  readonly us: number;
  readonly event: number;
  readonly kind: Marker['kind'];
  readonly text: string;
  /** The property that became true or false; null for other markers. */
  readonly property: string | null;
}

export interface PlainEntry {
  readonly event: number;
  readonly us: number;
  readonly kind: EntryKind;
  readonly at: string;
  readonly from: string;
  readonly text: string;
  readonly mark: Mark | null;
}

/** A space-time diagram: lanes for processes, rows for events. */
export interface PlainDiagram {
  readonly lanes: readonly { readonly address: number; readonly name: string }[];
  readonly rows: readonly PlainRow[];
}

export interface PlainRow extends PlainEntry {
  readonly process: number;
  readonly peer: number;
  /** The row from which a message was sent, which may be between two rows; null for other events. */
  readonly sentAt: number | null;
  /** The network lost the message half-way. */
  readonly isOnTheWay: boolean;
}

export interface PlainInspected extends Omit<Inspected, 'lastStep'> {
  readonly waitsFor: readonly string[];
}

export interface PlainExplanation {
  readonly question: string;
  readonly sentences: Explanation['sentences'];
  readonly isFinal: boolean;
  readonly diagram: PlainDiagram;
  /** Those concerned. There may be no lane for all. */
  readonly processes: readonly { readonly address: number; readonly name: string }[];
}

export interface PlainLesson {
  readonly title: string;
  readonly stop: number;
  readonly stops: number;
  readonly heading: string;
  readonly paragraphs: readonly string[];
  readonly question: string | null;
  readonly choices: readonly LessonChoice[];
  /** Whether to show what the selected process knows. */
  readonly inspects: boolean;
  readonly isOnTheWay: boolean;
  readonly isOver: boolean;
}

const LOG_ROWS = 120;
const DIAGRAM_ROWS = 40;
const DIAGRAM_LANES = 6;

/** @param filter the text with which the user chooses events, as in the terminal. */
export function pageStateOf(state: SessionState, filter: string): PageState {
  const { moment, pace, selected, explanation, notice, finding, travelling } = state;
  const parsed = parseFilter(filter);
  const chosen = 'error' in parsed ? NO_FILTER : parsed;
  const { texts } = moment;
  return {
    about: { ...moment.about, title: headline(moment.about) },
    nowUs: moment.nowUs,
    events: moment.events,
    fingerprint: moment.fingerprint,
    finished: moment.finished,
    playing: pace.playing,
    factor: pace.speed.kind === 'time' ? pace.speed.factor * pace.direction : null,
    travelling,
    sentence: moment.sentence,
    peers: moment.peers,
    // Their texts are made when they are asked for, and a message between threads has only values.
    flights: moment.flights.map((flight) => ({ ...flight, text: flight.text })),
    losses: moment.losses.map((loss) => ({ ...loss, text: loss.text })),
    scene: moment.scene,
    selected,
    inspected: inspectedOf(moment),
    followed: moment.followed === null ? null : answerOf(moment.followed, moment),
    held: moment.held,
    answers: moment.answers.map((record) => answerOf(record, moment)),
    counts: answerCounts(moment.figures),
    standings: moment.standings,
    markers: moment.chapters.map((marker) => plainMarker(marker, texts)),
    log: lastPassing(chosen, moment.entries, texts, LOG_ROWS).map((entry) => entryOf(entry, texts)),
    filterError: 'error' in parsed ? parsed.error : null,
    spaceTime: spaceTimeOf(moment, chosen, selected),
    gauges: moment.gauges,
    lines: moment.lines.map((facts) => lineOf(facts, moment)),
    operations: moment.operations,
    whatIf: choices({ selected, marked: [], message: null }, moment),
    explanation: explanation === null ? null : explanationOf(explanation, texts),
    lesson: lessonOf(state),
    notice: notice === null ? null : { text: notice.text, tone: notice.tone },
    finding,
  };
}

export function plainMarker(marker: Marker, texts: Texts): PlainMarker {
  const { timeUs, event, kind } = marker;
  return { us: timeUs, event, kind, text: texts.marker(marker), property: 'meaning' in marker ? marker.label : null };
}

function entryOf(entry: Entry, texts: Texts): PlainEntry {
  const { event, timeUs, kind, process, peer, mark } = entry;
  return { event, us: timeUs, kind, at: texts.name(process), from: texts.name(peer), text: texts.entry(entry), mark };
}

function spaceTimeOf(moment: Moment, filter: Filter, selected: number | null): PlainDiagram {
  const latest = latestRows(filter, moment, 4 * DIAGRAM_ROWS);
  const lanes = lanesOf(latest, selected === null ? [] : [selected], DIAGRAM_LANES);
  const hasLane = ({ kind, process, peer }: Entry) =>
    lanes.includes(process) && (kind !== 'loss' || lanes.includes(peer));
  return diagramOf(latest.filter(hasLane).slice(-DIAGRAM_ROWS), lanes, moment.texts);
}

function explanationOf(
  { question, sentences, steps, processes, isFinal }: Explanation,
  texts: Texts,
): PlainExplanation {
  const entries = steps.map(({ entry }) => entry);
  const diagram = diagramOf(entries, busiest(entries, processes, DIAGRAM_LANES), texts);
  return {
    question,
    sentences,
    isFinal,
    diagram: { ...diagram, rows: diagram.rows.map((row, index) => ({ ...row, text: steps[index].text })) },
    processes: processes.map((address) => ({ address, name: texts.name(address) })),
  };
}

const SENT: ReadonlySet<EntryKind> = new Set(['message', 'request', 'reply', 'loss']);

function diagramOf(entries: readonly Entry[], lanes: readonly number[], texts: Texts): PlainDiagram {
  const senderRow = senderRows(entries);
  return {
    lanes: lanes.map((address) => ({ address, name: texts.name(address) })),
    rows: entries.map((entry) => ({
      ...entryOf(entry, texts),
      process: entry.process,
      peer: entry.peer,
      sentAt: SENT.has(entry.kind) ? senderRow(entry) : null,
      isOnTheWay: entry.kind === 'loss' && isLostOnTheWay(entry),
    })),
  };
}

function lineOf({ line, frontier, isCurrent }: LineFacts, { lines }: Moment): PlainLine {
  const inherited = lines.find((each) => each.line.id === line.parent)?.line.injections ?? [];
  const own = line.injections.filter((injection) => !inherited.includes(injection));
  return {
    id: line.id,
    name: line.name,
    parent: line.parent,
    isCurrent,
    seenUpTo: frontier,
    changes: own.map(({ label, afterEvent }) => ({ text: label, afterEvent })),
  };
}

function inspectedOf({ inspected, texts }: Moment): PlainInspected | null {
  if (inspected === null) return null;
  const { lastStep: _, ...rest } = inspected;
  return { ...rest, waitsFor: inspected.waits.map(({ to, text }) => `${texts.name(to)}: ${text}`) };
}

export function answerOf(record: OperationRecord, { texts, isGood }: Moment): PlainAnswer {
  const { id, issuer, operation, outcome, judgement, startUs, endUs } = record;
  const verdict = judgement?.verdict ?? null;
  return {
    id,
    issuer,
    at: texts.name(issuer),
    question: texts.operation(operation),
    answer: outcome === null ? '' : texts.outcome(outcome),
    outcome,
    verdict,
    good: verdict !== null && isGood(verdict),
    why: judgement?.why ?? null,
    startUs,
    endUs: endUs ?? startUs,
  };
}

function lessonOf({ lesson: progress }: SessionState): PlainLesson | null {
  if (progress === null) return null;
  const { lesson, state, from, isOver } = progress;
  const panel = lessonPanel(lesson, state);
  return {
    title: lesson.title,
    stop: state.stop,
    stops: lesson.stops.length,
    heading: lesson.stops[state.stop]?.title ?? '',
    paragraphs: panel?.paragraphs ?? [],
    question: panel?.question ?? null,
    choices: panel?.choices ?? [],
    inspects: lesson.stops[state.stop]?.panel === 'inspector',
    isOnTheWay: from !== null,
    isOver,
  };
}
