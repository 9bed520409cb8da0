/**
 * What is true: the committed data, the processes that are up, and the areas that are served. The
 * judge reads the log of the primary database. It also compares the tables before and after, to
 * notice changes that are not in the log.
 */
import type { Address, OperationId } from '../../../sim/protocol.ts';
import { type LogEntry, positionOf } from '../database/log.ts';
import { UNKNOWN } from '../database/replication.ts';
import type { NewsRow, Statement } from '../database/statements.ts';
import { get, has, keysOf, newsKey, put, removedRows, type Tables } from '../database/tables.ts';
import { execute } from '../database/transactions.ts';
import type { NewsConfig } from '../setup/config.ts';
import type { DatabaseState } from '../state.ts';
import type { NewsWorld } from '../types.ts';
import {
  areaKey,
  type JudgeState,
  numberKey,
  type Outage,
  type Publication,
  quoteNews,
  sessionKey,
  subscriptionKey,
  withAnomaly,
} from './state.ts';

// --- Committed data ---

/** The primary database: the one with the latest epoch; null if there is none. */
export function findPrimary(world: NewsWorld, judged: Pick<JudgeState, 'databases' | 'epoch'>): Address | null {
  let found: Address | null = null;
  let latest = judged.epoch;
  for (const address of judged.databases) {
    const { state } = world.process(address);
    if (state.role !== 'database' || state.duty !== 'primary' || state.committedUpTo === UNKNOWN) continue;
    const { epoch } = state.durable.configuration;
    if (epoch < latest) continue;
    found = address;
    latest = epoch;
  }
  return found;
}

/** Follows the log entries that were committed since the last call. */
export function followLog(judged: JudgeState, world: NewsWorld): JudgeState {
  const primary = findPrimary(world, judged);
  if (primary === null) return judged;
  const { durable, committed, committedUpTo } = world.process(primary).state as DatabaseState;
  const { epoch } = durable.configuration;
  const checked = checkNothingUndone(judged, primary, world);
  const entries = durable.log.entries.filter(({ number }) => number > judged.upTo.number && number <= committedUpTo);
  if (entries.length === 0 && committed === judged.tables && epoch === judged.epoch) return checked;
  let next: JudgeState = { ...checked, primary, epoch };
  for (const entry of entries) next = applyEntry(next, entry, world.nowUs);
  next = checkRemovals(next, judged.tables, committed, entries, world);
  next = checkAssignments(next, judged.tables, entries, world);
  const last = entries.at(-1);
  return { ...next, tables: committed, upTo: last === undefined ? checked.upTo : positionOf(last) };
}

/** Committed entries must survive every crash and every change of the primary. */
function checkNothingUndone(judged: JudgeState, primary: Address, world: NewsWorld): JudgeState {
  const { number, epoch } = judged.upTo;
  const { name, state } = world.process(primary);
  const { durable, committedUpTo } = state as DatabaseState;
  const { snapshotAt, entries } = durable.log;
  const there = number === snapshotAt.number ? snapshotAt : entries[number - snapshotAt.number - 1];
  if (committedUpTo >= number && (there === undefined || there.epoch === epoch)) return judged;
  const message = `entry ${number} of epoch ${epoch} was committed, but is not in the log of ${name}`;
  return {
    ...withAnomaly(judged, 'undone', message, [primary]),
    upTo: { number: committedUpTo, epoch: there?.epoch ?? epoch },
  };
}

/** One committed transaction. */
function applyEntry(judged: JudgeState, { transaction, answer }: LogEntry, nowUs: number): JudgeState {
  const { statement, operation } = transaction;
  let next = judged;
  if (operation !== null && answer.kind !== 'refused') {
    // Later than all earlier commits, and than all operations that have begun.
    const lastCommit = Math.max(judged.lastCommit, judged.clock, nowUs * 1000) + 1;
    next = { ...next, lastCommit, committedAt: put(next.committedAt, numberKey(operation), lastCommit) };
  }
  const key = changedKey(statement);
  if (key !== null) next = { ...next, changedAt: put(next.changedAt, key, next.clock) };
  if (answer.kind !== 'published' || (statement.kind !== 'publish' && statement.kind !== 'insertNews')) return next;
  const { area, text } = statement;
  const author = statement.kind === 'publish' ? statement.session.user : statement.author;
  const publication = { id: answer.id, area, author, text, operation, removedAt: null };
  next = withPublication(next, publication);
  return operation === null ? next : withPublished(next, operation, publication);
}

function withPublication(judged: JudgeState, publication: Publication): JudgeState {
  return { ...judged, publications: put(judged.publications, numberKey(publication.id), publication) };
}

function withPublished(
  judged: JudgeState,
  operation: OperationId,
  { id, area, author, text }: Publication,
): JudgeState {
  const key = numberKey(operation);
  const all = [...(get(judged.published, key) ?? []), id];
  const next = { ...judged, published: put(judged.published, key, all) };
  if (all.length === 1) return next;
  const message = `${author} published "${text}" once, but ${area} got it ${all.length} times`;
  return withAnomaly(next, 'publish twice', message, [next.primary]);
}

/** The key for `changedAt`: areas, subscriptions and sessions can change back. */
function changedKey(statement: Statement): string | null {
  switch (statement.kind) {
    case 'login':
    case 'register':
      return sessionKey(statement.user);
    case 'logout':
      return sessionKey(statement.session.user);
    case 'addArea':
    case 'deleteArea':
    case 'deleteAreaRow':
    case 'deleteSubscriptionsOf':
      return areaKey(statement.area);
    case 'subscribe':
    case 'unsubscribe':
      return subscriptionKey(statement.area, statement.session.user);
    case 'insertSubscription':
      return subscriptionKey(statement.area, statement.user);
    default:
      return null;
  }
}

/** News may only disappear if the author deleted it, or if its area was deleted. */
function checkRemovals(
  judged: JudgeState,
  before: Tables,
  after: Tables,
  entries: readonly LogEntry[],
  world: NewsWorld,
): JudgeState {
  const gone: RemovedNews[] = removedRows(before.news, after.news);
  // News that was published and deleted since the last call is in neither table.
  for (const { answer } of entries) {
    if (answer.kind !== 'published') continue;
    const publication = get(judged.publications, numberKey(answer.id))!;
    const key = newsKey(publication.area, publication.id);
    if (!has(after.news, key) && !has(before.news, key)) gone.push(publication);
  }
  return gone.reduce((next, news) => recordRemoval(next, news, entries, world), judged);
}

type RemovedNews = Pick<NewsRow, 'id' | 'area' | 'author'>;

function recordRemoval(
  judged: JudgeState,
  news: RemovedNews,
  entries: readonly LogEntry[],
  world: NewsWorld,
): JudgeState {
  const { id, area, author } = news;
  const known = get(judged.publications, numberKey(id));
  const next = known === undefined ? judged : withPublication(judged, { ...known, removedAt: judged.clock });
  const isAllowed = entries.some(
    ({ transaction, answer }) => answer.kind === 'done' && mayRemove(transaction.statement, news),
  );
  if (isAllowed) return next;
  const processes = [next.primary];
  const { name } = world.process(next.primary);
  const message = `${name} has lost ${quoteNews(next, id)} by ${author} in ${area}: neither the news nor the area was deleted`;
  const removed = withAnomaly(next, 'removed by another', message, processes);
  return has(judged.acknowledged, numberKey(id)) ? withAnomaly(removed, 'lost publish', message, processes) : removed;
}

function mayRemove(statement: Statement, { id, area, author }: RemovedNews): boolean {
  const { kind } = statement;
  if (kind === 'deleteNews') return statement.area === area && statement.id === id && statement.session.user === author;
  return (kind === 'deleteArea' || kind === 'deleteNewsOf' || kind === 'deleteAreaRow') && statement.area === area;
}

/** The lost update: an assignment to a live commission was overwritten. */
function checkAssignments(
  judged: JudgeState,
  before: Tables,
  entries: readonly LogEntry[],
  world: NewsWorld,
): JudgeState {
  const isAssignment = ({ transaction: { statement } }: LogEntry) =>
    statement.kind === 'assign' || statement.kind === 'compareAndSet';
  if (!entries.some(isAssignment)) return judged;
  let next = judged;
  let tables = before;
  for (const { transaction, atUs } of entries) {
    const after = execute(tables, transaction, atUs, world.config).tables;
    const { statement } = transaction;
    if (statement.kind === 'assign' || statement.kind === 'compareAndSet') {
      const { area } = statement;
      const old = get(tables.assignments, area)?.commission;
      const assigned = get(after.assignments, area)?.commission;
      if (old !== undefined && old !== assigned && get(tables.commissions, old)?.alive === true) {
        const message = `${area} was assigned to ${assigned}, although ${old} served it and was alive`;
        next = withAnomaly(next, 'overwritten assignment', message, []);
      }
    }
    tables = after;
  }
  return next;
}

// --- Live processes, and the areas that they serve ---

/** A process has started or stopped. */
export function withProcess(judged: JudgeState, address: Address, isUp: boolean, world: NewsWorld): JudgeState {
  const { boot, incarnation } = world.process(address);
  if (boot.role === 'client') return judged;
  const change = isUp ? 1 : -1;
  const changed = (parts: Partial<JudgeState>) => updateFailovers({ ...judged, ...parts }, world, true);
  if (boot.role === 'agent') return changed({ agentsUp: judged.agentsUp + change });
  if (boot.role === 'arbiter') return changed({ arbiterUp: isUp });
  if (boot.role === 'database') {
    const databases = isUp && incarnation === 1 ? [...judged.databases, address] : judged.databases;
    return changed({ databases, databasesUp: judged.databasesUp + change });
  }
  const service = judged.services[boot.commission] ?? { gateway: null, gatewayUp: false, replicasUp: 0 };
  const now =
    boot.role === 'gateway' ? { gateway: address, gatewayUp: isUp } : { replicasUp: service.replicasUp + change };
  return changed({ services: { ...judged.services, [boot.commission]: { ...service, ...now } } });
}

function isLive(judged: JudgeState, commission: string): boolean {
  const service = judged.services[commission];
  return service?.gatewayUp === true && service.replicasUp > 0;
}

/** The area's commission, and whether it can serve. */
export function servedBy(
  judged: JudgeState,
  area: string,
): { readonly commission: string | null; readonly live: boolean } {
  const commission = get(judged.tables.assignments, area)?.commission ?? null;
  return { commission, live: commission !== null && isLive(judged, commission) };
}

/**
 * Updates which areas are served, after an assignment, or after a process started or stopped
 * (`isDisturbed`). The deadline of a fail-over counts from the last start or stop, since agents
 * must notice it first.
 */
export function updateFailovers(judged: JudgeState, world: NewsWorld, isDisturbed: boolean): JudgeState {
  const { nowUs, config } = world;
  const canServeSinceUs = canServe(judged, world) ? (judged.canServeSinceUs ?? nowUs) : null;
  const broken: Record<string, Outage> = {};
  const durationsUs = [...judged.failovers.durationsUs];
  let next = judged;
  for (const area of keysOf(judged.tables.areas)) {
    const before = judged.failovers.broken[area];
    const { commission, live } = servedBy(judged, area);
    if (!live) {
      const isNew = before === undefined || isDisturbed || judged.canServeSinceUs === null;
      broken[area] = {
        sinceUs: before?.sinceUs ?? nowUs,
        dueFromUs: isNew ? nowUs : before.dueFromUs,
        hadNode: before?.hadNode ?? commission !== null,
      };
    } else if (before !== undefined) {
      if (before.hadNode) durationsUs.push(nowUs - before.sinceUs);
      const isLate = canServeSinceUs !== null && !isDisturbed && nowUs > before.dueFromUs + failoverBoundUs(config);
      if (isLate) next = withAnomaly(next, 'late fail-over', lateMessage(area), []);
    }
  }
  return { ...next, canServeSinceUs, failovers: { broken, durationsUs } };
}

/** An agent, a live commission and a database that answers, or a standby that may take over. */
function canServe(judged: JudgeState, world: NewsWorld): boolean {
  if (judged.agentsUp === 0 || !Object.keys(judged.services).some((name) => isLive(judged, name))) return false;
  return world.alive(judged.primary) || (judged.databasesUp > 0 && judged.arbiterUp);
}

/**
 * After a failure an area must have a live commission again within this time: until the next health
 * check, until that has failed, and until another commission is assigned.
 */
export function failoverBoundUs(config: NewsConfig): number {
  return config.healthEveryUs + config.healthTimeoutUs + config.databaseTimeoutUs;
}

export function lateMessage(area: string): string {
  return `${area} had no live commission for too long`;
}
