/** The picture of news, its inspector and its numbers, for states that a test has set. */
import { describe, expect, test } from 'vitest';
import type { Outcome } from '../../protocols/news/database/statements.ts';
import { get, put } from '../../protocols/news/database/tables.ts';
import { news } from '../../protocols/news/index.ts';
import type { JudgeState } from '../../protocols/news/judge/state.ts';
import type { NewsTypes } from '../../protocols/news/types.ts';
import { type Arrow, type RunSummary, type SceneFocus, SECOND } from '../../sim/index.ts';
import { focusOn, recordOf } from '../support/protocols/news/stub-world.ts';
import { ALL, Court, failed, PUBLISH, refused, shown, UNREAD } from './court.ts';

const viewOf = ({ world, judged }: Court) => news.view(world, judged, { selected: null });
const sceneOf = ({ world, judged }: Court, some: Partial<SceneFocus<NewsTypes>> = {}) =>
  news.scene!(world, judged, focusOn(world, some));
const markOf = (court: Court, name: string) =>
  sceneOf(court).marks.find(({ process }) => process === court.world.addressOf(name));
const waiting = (count: number) => Array(count).fill({});

describe('the picture', () => {
  const SERVER = { shape: 'square', word: 'server' };
  const UNUSED = { shape: 'square', state: 'apart', word: 'not in use' };

  test('has a column for each role, and links from the replicas', () => {
    const court = new Court({ users: 2, areas: 3, commissions: 1, replicas: 2 }).assign('commission1', 'sport');
    court.world.patch('commission1', { replicas: [3] });
    court.world.patch('commission1-1', { queue: waiting(2), atDatabase: 3 });
    court.world.patch('database', { queue: waiting(4) });
    court.world.set('user2', { status: 'gone' });
    const arrow = { from: 5, to: 1, words: ['ask'] } as unknown as Arrow;
    expect(sceneOf(court, { arrows: [arrow] })).toEqual({
      form: 'columns',
      axis: ['clients', 'agents', 'commissions', 'replicas', 'database'].map((label, at) => ({ label, at })),
      marks: [
        { process: 5, at: 0 },
        { process: 1, at: 1, ...SERVER },
        { process: 2, at: 2, ...SERVER, lines: [[['sport', 'quiet']]] },
        { process: 3, at: 3, ...SERVER, queue: 5 },
        { process: 4, at: 3, ...UNUSED, queue: 0 },
        { process: 0, at: 4, ...SERVER, queue: 4, note: '' },
      ],
      links: [3, 4].flatMap((from) => [2, 0].map((to) => ({ from, to, kind: 'normal' }))),
      arrows: [{ from: 5, to: 1, words: [] }],
      facts: [[['✗ no commission serves culture, politics', 'wrong']]],
      list: [['No news yet.', ['', 'wrong']]],
    });
  });

  test('says the duty of each database that is alive, and has links only to a primary that is up', () => {
    const court = new Court({ standby: true, commissions: 1 });
    const notes = () => ['database', 'standby'].map((name) => markOf(court, name)?.note);
    const linked = () => sceneOf(court).links?.map(({ to }) => court.world.process(to).name);
    expect([notes(), linked()]).toEqual([
      ['primary', 'asks who leads'],
      ['commission1', 'database'],
    ]);
    court.stop('database').world.patch('standby', { duty: 'standby' });
    expect([notes(), linked()]).toEqual([['', 'standby'], ['commission1']]);
    expect(markOf(court, 'arbiter')).toEqual({ process: 2, at: 4, ...SERVER });
  });

  test('marks a dead commission as long as it has areas, and one that agents do not offer', () => {
    const court = new Court({ areas: 1 }).assign('commission1', 'sport').stop('commission1', 'commission2');
    expect(sceneOf(court).facts).toEqual([[]]);
    expect([markOf(court, 'commission1'), markOf(court, 'commission2')]).toEqual([
      {
        process: 2,
        at: 2,
        shape: 'square',
        state: 'stale',
        word: 'dead, but has areas',
        lines: [[['sport', 'wrong']]],
      },
      { process: 3, at: 2, ...SERVER, lines: [] },
    ]);
    court.commit({ kind: 'setAlive', name: 'commission2', alive: false });
    expect(markOf(court, 'commission2')).toMatchObject(UNUSED);
    const boot = { role: 'gateway', commission: 'new', agents: [1] } as const;
    court.world.add({ role: 'gateway', name: 'new', host: null, boot });
    expect(viewOf(court).commissions.map(({ isOffered }) => isOffered)).toEqual([true, false, false]);
  });

  test('shows where an agent that is up sends clients against the database', () => {
    const court = new Court().assign('commission1', 'sport').assign('commission2', 'politics');
    const assignments = ['sport', 'politics', 'chess'].map((area) => ({ area, commission: 'commission2' }));
    court.world.patch('agent1', { view: { areas: [], commissions: [], assignments } });
    const wrong = () => sceneOf(court).links?.filter(({ kind }) => kind === 'wrong');
    expect(wrong()).toEqual([{ from: 1, to: 3, kind: 'wrong', word: 'outdated' }]);
    expect(markOf(court, 'commission1')?.lines).toEqual([[['sport', 'quiet']]]);
    expect(markOf(court, 'commission2')?.lines).toEqual([[['sport?', 'wrong']], [['politics', 'quiet']]]);
    court.stop('agent1');
    expect(wrong()).toEqual([]);
  });

  test('lists the latest news, and follows those of an answer', () => {
    const court = new Court().publish(2);
    const listOf = (outcome: object) =>
      sceneOf(court, { followed: recordOf<NewsTypes>(0, ALL, outcome as Outcome) }).list;
    const line = (id: number, tone: string) => [
      [`news ${id}`, tone],
      [' in sport, by user1', 'quiet'],
    ];
    const head = ['News: 2', ['', 'wrong']];
    expect(listOf(shown(1))).toEqual([head, line(2, 'plain'), line(1, 'followed')]);
    expect(listOf({ kind: 'published', id: 2 })).toEqual([head, line(2, 'followed'), line(1, 'plain')]);
  });

  test('says what is wrong with a piece of news', () => {
    const court = new Court().publish(5).publish(1, 'user1', 'politics');
    for (const operation of [9, 9, null]) court.commitFor('user1', PUBLISH, operation);
    for (const ids of [[1, 4], [2, 3], [5]]) court.rate('user2', UNREAD, shown(...ids));
    court.commit({ kind: 'deleteAreaRow', area: 'politics' });
    expect(viewOf(court).headlines.map(({ id, flaw }) => `${id} ${flaw}`)).toEqual([
      ...['9 null', '8 published twice', '7 published twice', '6 politics is deleted', '5 null', '4 null'],
      ...['3 user2 got it twice', '2 user2 got it twice', '1 null'],
    ]);
    expect([sceneOf(court).list?.[0], sceneOf(court).list?.[2]]).toEqual([
      ['News: 9', [', 1 published twice', 'wrong']],
      [['✗ published twice: goal', 'wrong']],
    ]);
  });

  test('has sixty headlines, and the inspector twelve', () => {
    const court = new Court();
    for (let id = 1; id <= 61; id++) court.log({ kind: 'insertNews', author: 'ana', area: 'sport', text: `${id}` });
    court.confirm();
    const { news: count, headlines } = viewOf(court);
    expect([count, headlines.length, headlines[0].id]).toEqual([61, 60, 61]);
    const { latestNews } = news.describe!.state!(court.database) as { latestNews: string[] };
    expect(latestNews).toEqual(Array.from({ length: 12 }, (_, i) => `sport: "${61 - i}" by ana`));
  });
});

describe('the numbers', () => {
  const gaugesOf = ({ world, judged }: Court) => news.gauges!(world, judged);
  const summaryOf = ({ world, judged }: Court, before: JudgeState, measuredFromUs = 0) =>
    news.summary!({ world, judged, measuredFromUs, before: { judged: before } } as unknown as RunSummary<
      NewsTypes,
      JudgeState
    >);

  test('of queues count the processes that are up', () => {
    const court = new Court({ replicas: 2, standby: true }).assign('commission1', 'sport');
    const queues = { 'commission1-1': 2, 'commission1-2': 3, 'commission2-1': 9, 'commission2-2': 1 };
    for (const [name, count] of Object.entries(queues)) court.world.patch(name, { queue: waiting(count) });
    court.world.set('commission2-1', { status: 'paused' });
    court.world.patch('database', { queue: waiting(4), executed: waiting(2) });
    court.world.patch('standby', { queue: waiting(1) });
    expect(gaugesOf(court)).toEqual({
      ...{ 'operations per second': 0, availability: 1, 'unserved areas': 1 },
      ...{ 'database queue': 7, 'node queue': 3, 'live replicas': 3 },
    });
  });

  test('of rates count the operations of the last ten seconds', () => {
    const court = new Court();
    const rates = (seconds: number) => {
      const { availability, 'operations per second': rate } = gaugesOf(court.at(seconds));
      return [Number(rate.toFixed(3)), availability];
    };
    for (const outcome of [shown(), failed('no'), refused('not subscribed'), shown()])
      court.rate('user1', ALL, outcome);
    expect([rates(0.5), rates(2)]).toEqual([
      [3, 0.75],
      [1.5, 0.75],
    ]);
    court.at(9.5).rate('user1', ALL, shown());
    expect([rates(9.999999), rates(10.999999)]).toEqual([
      [0.4, 0.8],
      [0.1, 1],
    ]);
    expect(court.judged.recent.map(({ second }) => second)).toEqual([0, 9]);
    court.rate('user1', ALL, failed('no'));
    expect(court.judged.recent).toEqual([
      { second: 9, answered: 1, failed: 0 },
      { second: 10, answered: 0, failed: 1 },
    ]);
  });

  test('of a run without operations and replicas leave out what does not exist', () => {
    const court = new Court().stop('commission1-1', 'commission2-1');
    expect(summaryOf(court, court.judged)).toEqual({
      ...{ 'operations per second': 0, availability: 1, 'answered operations': 0, 'refused operations': 0 },
      ...{ 'failed operations': 0, 'retried operations': 0, 'fail-overs': 0 },
      ...{ 'areas checked': 2, 'areas not linearizable': 0, 'areas undecided': 0 },
    });
  });

  test('of the summary leave out the warm-up', () => {
    const court = new Court({ areas: 1 }).assign('commission1', 'sport');
    const outage = (from: number, until: number) => court.at(from).stop('commission1').at(until).start('commission1');
    outage(1, 9).rate('user1', ALL, { ...failed('no'), retries: 4 });
    const before = court.at(10).judged;
    outage(11, 14);
    outage(15, 16);
    const outcomes = [{ ...shown(), retries: 1 }, { ...failed('no'), retries: 2 }, refused('not logged in'), shown()];
    for (const outcome of outcomes) court.rate('user1', ALL, outcome);
    court.world.patch('commission1-1', { requests: 2 });
    court.world.patch('commission2-1', { requests: 5 });
    expect(court.judged.totals.retries).toBe(7);
    expect(summaryOf(court.at(16), before, 10 * SECOND)).toEqual({
      ...{ 'operations per second': 0.5, availability: 0.75, 'answered operations': 3, 'refused operations': 1 },
      ...{ 'failed operations': 1, 'retried operations': 2, 'fail-overs': 2 },
      ...{ 'mean fail-over time': 2 * SECOND, 'longest fail-over time': 3 * SECOND },
      ...{ 'fewest requests per replica': 2, 'mean requests per replica': 3.5, 'most requests per replica': 5 },
      ...{ 'areas checked': 1, 'areas not linearizable': 0, 'areas undecided': 0 },
    });
    expect(summaryOf(court.at(10.5), before, 10 * SECOND)['operations per second']).toBe(6);
  });

  test('of areas come from a last check, unless a violation is known', () => {
    const court = new Court({ areas: 3 });
    court.rate('user1', { kind: 'listAreas' }, { kind: 'areas', areas: ['sport', 'politics'] });
    const areas = put(court.judged.areas, 'sport', {
      ...get(court.judged.areas, 'sport')!,
      found: 'violated' as const,
    });
    court.judged = { ...court.judged, areas };
    expect(summaryOf(court, court.judged)).toMatchObject({ 'areas checked': 3, 'areas not linearizable': 2 });
  });
});

test('each flaw has a sentence, and names verdicts and properties that exist', async () => {
  const known = [...Object.keys(news.judge.verdicts), ...Object.keys(news.properties)];
  const flaws = Object.entries(news.flaws ?? {});
  expect(flaws.flatMap(([, { breaks }]) => breaks).filter((name) => !known.includes(name))).toEqual([]);
  const lines = flaws.map(([trait, { sentence, breaks }]) => `${trait}: ${sentence}\n  ${breaks.join('; ')}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('flaw-sentences.txt');
});
