/** What the box of a database says: whether it can commit, how far it lags, and with room to spare its latest items. */
import { type Address, counted, formatNumber, type SceneBox, type SceneTone } from '../../../sim/protocol.ts';
import type { NewsRow } from '../database/statements.ts';
import { changedRows, scan, type Table } from '../database/tables.ts';
import { canCommit } from '../judge/stalls.ts';
import type { JudgeState } from '../judge/state.ts';
import type { DatabaseState } from '../state.ts';
import type { NewsWorld } from '../types.ts';
import type { NewsView } from './view.ts';

export type Rows = NonNullable<SceneBox['rows']>;

const MAX_ITEMS = 8;

export const say = (text: string, tone: SceneTone = 'plain'): Rows[number] => ({ words: [[text, tone]] });

/**
 * The versions of its rows, from long to short.
 * @param sought the area of the followed request.
 */
export function describeDatabase(
  address: Address,
  cluster: NewsView,
  sought: string | null,
  world: NewsWorld,
  judgeState: JudgeState,
): readonly Rows[] {
  const state = world.process(address).state as DatabaseState;
  const commits = canCommit(address, world);
  const stocks = commits
    ? describeStock(state.tables.news, judgeState)
    : describeLag(state.tables.news, judgeState.tables.news);
  if (isStandingBy(address, world)) return stocks.map((lag) => [lag]);

  const [duty, briefDuty] = describeCommits(commits);
  const summary = summarizeDatabase(address, cluster, world, judgeState);
  // Below "3 items behind", its items would be read as those that it lacks.
  const items = commits ? listItems(state, cluster, sought) : [];
  const flawed = items.filter(({ isMarked }) => isMarked);
  const shorten = (rows: Rows) => rows.map((_, omitted) => rows.slice(0, rows.length - omitted));
  return [
    ...shorten(items).flatMap((some) => (some.length < flawed.length ? [] : [[...summary, ...some]])),
    // In a database that works, a duplicate matters more than the summary.
    ...shorten(flawed),
    summary,
    ...[duty, briefDuty].flatMap((head) => stocks.map((stock) => [head, stock])),
    [duty],
    [briefDuty],
  ];
}

/** Whether it can commit, and how many items it has or lacks. A UI without boxes writes this at its node. */
export function summarizeDatabase(address: Address, cluster: NewsView, world: NewsWorld, judgeState: JudgeState): Rows {
  const { news } = (world.process(address).state as DatabaseState).tables;
  const { tables } = judgeState;
  if (canCommit(address, world)) {
    const [stock] = describeStock(news, judgeState);
    // A single database that works has nothing to say about its duty.
    return cluster.databases.length === 1 ? [stock] : [describeCommits(true)[0], stock];
  }
  const [lag] = describeLag(news, tables.news);
  if (isStandingBy(address, world)) return [lag];
  // Only here does the count matter: a primary that commits is ahead of the committed items just for a moment.
  const extra = countMissing(news, tables.news);
  const uncommitted = extra === 0 ? [] : [say(`${formatNumber(extra)} not committed`, 'wrong')];
  return [describeCommits(false)[0], lag, ...uncommitted];
}

const isStandingBy = (address: Address, world: NewsWorld) =>
  world.alive(address) && (world.process(address).state as DatabaseState).duty !== 'primary';

/** One row, long and short. */
const describeCommits = (commits: boolean): Rows =>
  commits
    ? [say('✓ can commit', 'right'), say('✓ commits', 'right')]
    : [say('✗ cannot commit', 'wrong'), say('✗ blocked', 'wrong')];

const countItems = ({ size }: Table<NewsRow>) => (size === 0 ? say('no news', 'quiet') : say(counted(size, 'item')));

/** The items that a client saw acknowledged, and that the primary has lost since. */
export const countLostItems = ({ anomalies }: JudgeState) => anomalies['lost publish']?.count ?? 0;

/** One row, from long to short. After a failover, it also says whether the items have survived. */
function describeStock(news: Table<NewsRow>, judgeState: JudgeState): Rows {
  const [items, lost] = [counted(news.size, 'item'), countLostItems(judgeState)];
  if (lost > 0) return [`${items}, `, ''].map((start) => say(`${start}${formatNumber(lost)} lost`, 'wrong'));
  return judgeState.hasNewPrimary && news.size > 0
    ? [say(`${items}, none lost`), countItems(news)]
    : [countItems(news)];
}

/** How many of the committed items a database lacks: one row, from long to short. */
function describeLag(own: Table<NewsRow>, committed: Table<NewsRow>): Rows {
  const [lacking, all] = [countMissing(committed, own), counted(committed.size, 'item')];
  if (committed.size === 0) return [countItems(committed)];
  if (lacking === 0) return [say(committed.size === 1 ? 'has the 1 item' : `has all ${all}`), say('up to date')];
  const count = formatNumber(lacking);
  return [`${counted(lacking, 'item')} behind`, `${count} behind`].map((text) => say(text, 'wrong'));
}

/** Two primaries may have given the same number to different items. */
const countMissing = (of: Table<NewsRow>, from: Table<NewsRow>) =>
  changedRows(of, from).filter(({ old, now }) => now?.text !== old.text || now.author !== old.author).length;

/** The latest items. Those with a flaw come first, and then those of the request's area. */
function listItems({ tables }: DatabaseState, { headlines }: NewsView, sought: string | null): Rows {
  const flaws = new Map(headlines.map(({ id, flaw }) => [id, flaw]));
  const rank = ({ id, area }: NewsRow) => (flaws.get(id) != null ? 2 : Number(area === sought));
  return scan(tables.news)
    .sort((a, b) => rank(b) - rank(a) || b.id - a.id)
    .slice(0, MAX_ITEMS)
    .map(({ id, text, area }): Rows[number] => {
      const flaw = flaws.get(id);
      if (flaw != null) return { words: [[text, 'wrong']], aside: [[flaw, 'wrong']], isMarked: true, mayBeCut: true };
      return { words: [[`${area}: `, area === sought ? 'sought' : 'quiet'], text], mayBeCut: true };
    });
}
