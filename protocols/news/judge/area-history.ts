/**
 * Whether the operations on an area are linearizable: whether one order of them respects real time
 * and explains every outcome.
 *
 * The judge records the history of each area. It checks a history each time that it has grown by
 * half, so that all checks together cost little more than the last one, and at once when an outcome
 * looks wrong. Such a check may give up, so `checkAllAreas` has the last word, at the end.
 *
 * A list of areas or subscriptions counts as one operation on each area. Readings and publications
 * are recorded with the ids of the news. If a client never got the id of its publication, the log
 * has it.
 */
import {
  checkLinearizability,
  formatInstant,
  formatViolation,
  type HistoryEntry,
  type Linearizability,
  type OfKind,
} from '../../../sim/protocol.ts';
import { byKind } from '../../common/texts.ts';
import { OWN } from '../client.ts';
import type { Outcome } from '../database/statements.ts';
import { EMPTY_TABLE, get, keysOf, newsKey, newsOf, prefixOf, put, scan, type Tables } from '../database/tables.ts';
import type { NewsWorld } from '../types.ts';
import { type AreaEvent, type AreaOutcome, type AreaState, areaModel, NO_AREA } from './area-model.ts';
import { type AreaRecord, clockUs, type JudgeState, numberKey, type OpenOperation, quoteNews, tick } from './state.ts';

type RecordedAreaEvent = HistoryEntry<AreaEvent, AreaOutcome>;

/** A history must grow by at least this many operations before the next check. */
const MIN_GROWTH = 8;

/** Steps of the model that a check may take. The check at the end may take more. */
const budgetFor = (length: number): number => Math.max(20_000, 8 * length);
const FINAL_BUDGET = 200_000;

/** The record of an area that exists at the start. */
export function initialRecord(tables: Tables, area: string): AreaRecord {
  return newRecord({
    exists: true,
    news: newsOf(tables, area).map(({ id }) => id),
    last: tables.nextNewsId - 1,
    subscribers: scan(tables.subscriptions, prefixOf(area)).map(({ user }) => user),
    read: {},
  });
}

function newRecord(initial: AreaState): AreaRecord {
  return { initial, history: EMPTY_TABLE, due: MIN_GROWTH, found: 'linearizable', message: '' };
}

/** Records the end of an operation. @param outcome null if it is unknown. */
export function recordEnd(
  judgeState: JudgeState,
  open: OpenOperation,
  outcome: Outcome | null,
  isSuspicious: boolean,
  readLimit: number | null,
): JudgeState {
  const { operation, user, id, startedAt: start } = open;
  const end = judgeState.clock;
  if (operation.kind === 'listAreas' || operation.kind === 'listSubscriptions') {
    if (outcome?.kind !== 'areas') return judgeState;
    const event = { kind: operation.kind === 'listAreas' ? 'seesArea' : 'seesSubscription', user, id } as const;
    const areas = new Set([...keysOf(judgeState.tables.areas), ...outcome.areas]);
    return [...areas].reduce((next, area) => {
      const seen = { kind: 'seen', yes: outcome.areas.includes(area) } as const;
      return recordIn(next, area, { operation: event, outcome: seen, start, end }, false, readLimit);
    }, judgeState);
  }
  const event = toAreaEvent(open, judgeState);
  if (!('area' in operation) || event === null || isIndependentOfArea(outcome)) return judgeState;
  const seen = outcome === null ? null : toAreaOutcome(outcome);
  const recorded = { operation: event, outcome: seen, start, end: seen === null ? null : end };
  return recordIn(judgeState, operation.area, recorded, isSuspicious, readLimit);
}

/** A client's own subscription for a reading is no operation, so it enters the history when it is committed. */
export function recordOwnSubscription(before: JudgeState, area: string, user: string, world: NewsWorld): JudgeState {
  const judgeState = tick(before, world.nowUs);
  const { clock } = judgeState;
  const operation = { kind: 'subscribe', user, id: OWN } as const;
  const recorded = { operation, outcome: { kind: 'done' }, start: clock, end: clock, guess: clock } as const;
  return recordIn(judgeState, area, recorded, false, world.config.readLimit);
}

/** Whether the user was refused, or nothing was executed: both do not depend on the area. */
function isIndependentOfArea(outcome: Outcome | null): boolean {
  if (outcome?.kind === 'refused')
    return outcome.reason === 'not logged in' || outcome.reason === 'not an administrator';
  return outcome?.kind === 'failed' && outcome.executed === 'no';
}

function toAreaEvent({ operation, user, id, tables }: OpenOperation, judgeState: JudgeState): AreaEvent | null {
  switch (operation.kind) {
    case 'addArea':
    case 'deleteArea':
    case 'subscribe':
    case 'unsubscribe':
      return { kind: operation.kind, user, id };
    case 'read':
      return { kind: 'read', unread: operation.unread, user, id };
    case 'publish':
      return { kind: 'publish', news: get(judgeState.published, numberKey(id))?.[0] ?? null, user, id };
    case 'deleteNews': {
      const known = get(judgeState.publications, numberKey(operation.id));
      const author = known?.author ?? get(tables.news, newsKey(operation.area, operation.id))?.author;
      return { kind: 'deleteNews', news: operation.id, byAuthor: author === user, user, id };
    }
    default:
      return null;
  }
}

function toAreaOutcome(outcome: Outcome): AreaOutcome | null {
  switch (outcome.kind) {
    case 'news':
      return { kind: 'news', news: outcome.news.map(({ id }) => id) };
    case 'published':
      return { kind: 'published', news: outcome.id };
    case 'refused':
      return { kind: 'refused', reason: outcome.reason };
    case 'failed':
      return null;
    default:
      return { kind: 'done' };
  }
}

function recordIn(
  judgeState: JudgeState,
  area: string,
  recorded: RecordedAreaEvent,
  isSuspicious: boolean,
  readLimit: number | null,
): JudgeState {
  const before = get(judgeState.areas, area) ?? newRecord(NO_AREA);
  const history = put(before.history, numberKey(judgeState.clock), recorded);
  const record = { ...before, history };
  const next = { ...judgeState, areas: put(judgeState.areas, area, record) };
  const isDue = history.size >= record.due || (isSuspicious && record.found === 'linearizable');
  if (record.found === 'violated' || !isDue) return next;
  const result = checkArea(next, area, record, readLimit, budgetFor(history.size));
  const checked: AreaRecord = {
    ...record,
    due: history.size + Math.max(MIN_GROWTH, history.size >> 1),
    found: result.kind,
    message: result.kind === 'violated' ? explain(area, result, next) : '',
  };
  return { ...next, areas: put(next.areas, area, checked) };
}

export interface AreaResult extends Pick<AreaRecord, 'found' | 'message'> {
  readonly area: string;
}

/** The property and the metrics ask about the same state. */
const finalResults = new WeakMap<JudgeState, readonly AreaResult[]>();

/** The complete check of each area. */
export function checkAllAreas(judgeState: JudgeState, readLimit: number | null): readonly AreaResult[] {
  const results =
    finalResults.get(judgeState) ?? keysOf(judgeState.areas).map((area) => checkFully(judgeState, area, readLimit));
  finalResults.set(judgeState, results);
  return results;
}

function checkFully(judgeState: JudgeState, area: string, readLimit: number | null): AreaResult {
  const record = get(judgeState.areas, area)!;
  if (record.found === 'violated') return { area, found: 'violated', message: record.message };
  const budget = Math.max(FINAL_BUDGET, budgetFor(record.history.size));
  const result = checkArea(judgeState, area, record, readLimit, budget);
  return { area, found: result.kind, message: result.kind === 'violated' ? explain(area, result, judgeState) : '' };
}

/** Checks the history of an area up to now, including operations that have not ended. */
export function checkArea(
  judgeState: JudgeState,
  area: string,
  record: AreaRecord,
  readLimit: number | null,
  budget: number,
): Linearizability<AreaEvent, AreaOutcome> {
  const running: RecordedAreaEvent[] = [];
  for (const open of scan(judgeState.open)) {
    if (!('area' in open.operation) || open.operation.area !== area) continue;
    const operation = toAreaEvent(open, judgeState);
    if (operation !== null) running.push({ operation, outcome: null, start: open.startedAt, end: null });
  }
  const firstIds = findFirstIds(judgeState);
  const history = [...scan(record.history), ...running].map((recorded) => withLog(recorded, judgeState, firstIds));
  return checkLinearizability(areaModel(record.initial, readLimit), history, { budget });
}

/**
 * Adds what the log knows: when the operation was committed, which the search tries first, and the
 * id of a publication whose client never got it. If news was published twice, its second id is
 * replaced by the first.
 */
function withLog(recorded: RecordedAreaEvent, judgeState: JudgeState, firstIds: FirstIds): RecordedAreaEvent {
  const { operation, outcome } = recorded;
  if (operation.kind === 'seesArea' || operation.kind === 'seesSubscription') return recorded;
  const guess = recorded.guess ?? get(judgeState.committedAt, numberKey(operation.id)) ?? null;
  const seen = firstIds.size === 0 ? outcome : withFirstIds(outcome, firstIds);
  if (operation.kind !== 'publish' || outcome !== null) return { ...recorded, outcome: seen, guess };
  const news = get(judgeState.published, numberKey(operation.id))?.[0] ?? null;
  return { ...recorded, guess, operation: { ...operation, news } };
}

function withFirstIds(outcome: AreaOutcome | null, firstIds: FirstIds): AreaOutcome | null {
  const firstId = (id: number) => firstIds.get(id) ?? id;
  if (outcome?.kind === 'published') return { ...outcome, news: firstId(outcome.news) };
  if (outcome?.kind === 'news') return { ...outcome, news: outcome.news.map(firstId) };
  return outcome;
}

/** For each further id of news that was published more than once: its first id. */
type FirstIds = ReadonlyMap<number, number>;

function findFirstIds({ anomalies, publications, published }: JudgeState): FirstIds {
  const firstIds = new Map<number, number>();
  if (anomalies['publish twice'] === undefined) return firstIds;
  for (const { id, operation } of scan(publications)) {
    const first = operation === null ? id : (get(published, numberKey(operation))?.[0] ?? id);
    if (first !== id) firstIds.set(id, first);
  }
  return firstIds;
}

type Violation = OfKind<Linearizability<AreaEvent, AreaOutcome>, 'violated'>;

/** The part of the history that no order explains, with one operation on each line. */
function explain(area: string, violation: Violation, judgeState: JudgeState): string {
  const text = ({ operation, outcome }: RecordedAreaEvent) =>
    `${operation.user} ${eventText(operation, judgeState)}${outcome === null ? '' : `: ${outcomeText(outcome, judgeState)}`}`;
  return formatViolation({ ...violation, part: area }, text, (instant) => formatInstant(clockUs(instant)));
}

function eventText(event: AreaEvent, judgeState: JudgeState): string {
  return byKind<AreaEvent>({
    addArea: 'adds the area',
    deleteArea: 'deletes the area',
    subscribe: 'subscribes',
    unsubscribe: 'unsubscribes',
    read: ({ unread }) => (unread ? 'reads the unread news' : 'reads all news'),
    publish: ({ id }) => `publishes (operation ${id})`,
    deleteNews: ({ news }) => `deletes ${quoteNews(judgeState, news)}`,
    seesArea: 'lists areas',
    seesSubscription: 'lists subscriptions',
  })(event);
}

function outcomeText(outcome: AreaOutcome, judgeState: JudgeState): string {
  return byKind<AreaOutcome>({
    done: 'done',
    seen: ({ yes }) => (yes ? 'it is there' : 'it is not there'),
    news: ({ news }) => news.map((id) => quoteNews(judgeState, id)).join(', ') || 'none',
    published: ({ news }) => quoteNews(judgeState, news),
    refused: ({ reason }) => `refused, ${reason}`,
  })(outcome);
}
