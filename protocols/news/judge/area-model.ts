/** The specification of an area, for checked histories. It shares no code with the database. */
import type { History, HistoryEntry, OperationId, SequentialModel } from '../../../sim/protocol.ts';

/** An operation of one user on one area. A list of areas counts as one for each area. */
export type AreaEvent = { readonly user: string; readonly id: OperationId } & (
  | { readonly kind: 'addArea' | 'deleteArea' | 'subscribe' | 'unsubscribe' }
  | { readonly kind: 'read'; readonly unread: boolean }
  | { readonly kind: 'publish'; readonly news: number | null }
  | { readonly kind: 'deleteNews'; readonly news: number; readonly byAuthor: boolean }
  /** A list of areas, or of the user's subscriptions, which contains this area or not. */
  | { readonly kind: 'seesArea' | 'seesSubscription' }
);

export type AreaOutcome =
  | { readonly kind: 'done' }
  | { readonly kind: 'seen'; readonly yes: boolean }
  | { readonly kind: 'news'; readonly news: readonly number[] }
  | { readonly kind: 'published'; readonly news: number }
  | { readonly kind: 'refused'; readonly reason: string };

export interface AreaState {
  readonly exists: boolean;
  /** Ids, ascending. */
  readonly news: readonly number[];
  /** Subscribers, ascending. */
  readonly subscribers: readonly string[];
  /** The greatest id so far. Ids ascend in the order of publications. */
  readonly last: number;
  /** For each user the id up to which the news are read. */
  readonly read: Readonly<Record<string, number>>;
}

export const NO_AREA: AreaState = { exists: false, news: [], subscribers: [], last: 0, read: {} };

export function areaModel(
  initial: AreaState,
  readLimit: number | null,
): SequentialModel<AreaState, AreaEvent, AreaOutcome> {
  return {
    initial,
    step: (state, event, outcome) => step(state, event, outcome, readLimit),
    key: stateKey,
    reads: changesNothing,
    narrowings: (history) => (readLimit === null ? narrowings(history) : []),
  };
}

/** Lists, refusals and readings without news. */
function changesNothing({ kind }: AreaEvent, outcome: AreaOutcome | null): boolean {
  if (kind === 'seesArea' || kind === 'seesSubscription' || outcome?.kind === 'refused') return true;
  return outcome?.kind === 'news' && outcome.news.length === 0;
}

function step(
  state: AreaState,
  event: AreaEvent,
  outcome: AreaOutcome | null,
  readLimit: number | null,
): AreaState | null {
  const reason = refusalIn(state, event);
  if (event.kind === 'seesArea' || event.kind === 'seesSubscription') {
    return outcome?.kind === 'seen' && outcome.yes !== (reason === null) ? null : state;
  }
  if (outcome !== null && reason !== (outcome.kind === 'refused' ? outcome.reason : null)) return null;
  if (reason !== null) return state;
  const { news, subscribers, last } = state;
  switch (event.kind) {
    case 'addArea':
      return { ...state, exists: true };
    case 'deleteArea':
      return { ...NO_AREA, last };
    case 'subscribe':
      return { ...state, subscribers: [...subscribers, event.user].sort() };
    case 'unsubscribe':
      return { ...state, subscribers: subscribers.filter((user) => user !== event.user) };
    case 'publish': {
      const id = outcome?.kind === 'published' ? outcome.news : event.news;
      if (id === null) return state;
      return id <= last ? null : { ...state, news: [...news, id], last: id };
    }
    case 'deleteNews':
      return { ...state, news: news.filter((id) => id !== event.news) };
    case 'read':
      return read(state, event.user, event.unread, outcome, readLimit);
  }
}

/** Why the operation would be refused in this state, or null. */
function refusalIn({ exists, news, subscribers }: AreaState, event: AreaEvent): string | null {
  if (event.kind === 'addArea') return exists ? 'area exists' : null;
  if (!exists) return 'no such area';
  const isSubscribed = subscribers.includes(event.user);
  switch (event.kind) {
    case 'subscribe':
      return isSubscribed ? 'already subscribed' : null;
    case 'unsubscribe':
    case 'read':
    case 'seesSubscription':
      return isSubscribed ? null : 'not subscribed';
    case 'deleteNews':
      if (!news.includes(event.news)) return 'no such news';
      return event.byAuthor ? null : 'not the author';
    default:
      return null;
  }
}

function read(
  state: AreaState,
  user: string,
  unread: boolean,
  outcome: AreaOutcome | null,
  readLimit: number | null,
): AreaState | null {
  const mark = state.read[user] ?? 0;
  const found = unread ? state.news.filter((news) => news > mark) : state.news;
  const limit = readLimit ?? found.length;
  const shown = unread ? found.slice(0, limit) : found.slice(Math.max(0, found.length - limit));
  if (outcome !== null && !(outcome.kind === 'news' && sameNumbers(outcome.news, shown))) return null;
  const last = shown[shown.length - 1] ?? 0;
  const skips = !unread && found.length > shown.length && found[found.length - shown.length - 1] > mark;
  return last > mark && !skips ? { ...state, read: { ...state.read, [user]: last } } : state;
}

function sameNumbers(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((number, i) => number === b[i]);
}

function stateKey({ exists, last, news, subscribers, read: marks }: AreaState): string {
  const users = Object.keys(marks).sort();
  return `${exists}/${last}/${news.join()}/${subscribers.join()}/${users.map((user) => `${user}:${marks[user]}`).join()}`;
}

type AreaHistory = History<AreaEvent, AreaOutcome>;

/**
 * Smaller histories, which are faster to check: only one piece of news, only one user, or all but
 * one user. If an order explains the whole history, it also explains each of these.
 */
function* narrowings(history: AreaHistory): Iterable<(history: AreaHistory) => AreaHistory> {
  // A history ends with its violation, so the latest news is the most likely cause.
  for (const news of [...newsIn(history)].reverse()) {
    yield (whole) => whole.filter(concerns(news)).map((recorded) => restrictToNews(recorded, news));
  }
  for (const user of new Set(history.map(({ operation }) => operation.user))) {
    yield (whole) => whole.filter(({ operation }) => operation.user === user || !isUserLocal(operation.kind));
    yield (whole) => whole.filter(({ operation }) => operation.user !== user || !isUserLocal(operation.kind));
  }
}

/** Whether an operation concerns only its own user. */
function isUserLocal(kind: AreaEvent['kind']): boolean {
  return kind === 'subscribe' || kind === 'unsubscribe' || kind === 'read' || kind === 'seesSubscription';
}

function newsIn(history: AreaHistory): Set<number> {
  const found = new Set<number>();
  for (const { outcome } of history) {
    if (outcome?.kind === 'published') found.add(outcome.news);
    if (outcome?.kind === 'news') for (const news of outcome.news) found.add(news);
  }
  return found;
}

function concerns(news: number): (recorded: HistoryEntry<AreaEvent, AreaOutcome>) => boolean {
  return ({ operation, outcome }) => {
    if (operation.kind === 'deleteNews') return operation.news === news;
    if (operation.kind !== 'publish') return true;
    // A refused publication still shows that the area did not exist.
    return outcome?.kind === 'published'
      ? outcome.news === news
      : outcome?.kind === 'refused' || operation.news === news;
  };
}

function restrictToNews(
  recorded: HistoryEntry<AreaEvent, AreaOutcome>,
  news: number,
): HistoryEntry<AreaEvent, AreaOutcome> {
  const { outcome } = recorded;
  if (outcome?.kind !== 'news') return recorded;
  return { ...recorded, outcome: { kind: 'news', news: outcome.news.filter((other) => other === news) } };
}
