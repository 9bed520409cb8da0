/** The verdict on each kind of answer, the reasons for wrong ones, and the numbers of a run. */
import { describe, expect, test } from 'vitest';
import { gossip } from '../../protocols/gossip/index.ts';
import { ACCURACY_METRICS, relativeError } from '../../protocols/gossip/judge/accuracy.ts';
import { explainKnowledge } from '../../protocols/gossip/judge/explain.ts';
import type { JudgeState } from '../../protocols/gossip/judge/state.ts';
import { carriedIn, type GossipMessage } from '../../protocols/gossip/messages.ts';
import type { GossipOperation, GossipOutcome, GossipTypes } from '../../protocols/gossip/types.ts';
import { type RunSummary, SECOND } from '../../sim/index.ts';
import { recordOf } from '../support/protocols/news/stub-world.ts';
import { Village } from './village.ts';

const WHO_HAS: GossipOperation = { kind: 'whoHas', file: 'a' };
const WHO_IS_THERE: GossipOperation = { kind: 'whoIsThere' };
const source = (origin: number, version = 0) => ({ origin, incarnation: 0, version, ageUs: null });
const holders = (...all: ReturnType<typeof source>[]): GossipOutcome => ({ kind: 'holders', holders: all });
const members = (...origins: number[]): GossipOutcome => ({
  kind: 'members',
  members: origins.map((origin) => ({ origin, incarnation: 0, version: 0, files: [] })),
});
const PUSH_SUM = { pushSum: { every: '2s' } };

test('the good verdicts', () => {
  const good = Object.entries(gossip.judge.verdicts).filter(([, verdict]) => verdict.good);
  expect(good.map(([name]) => name)).toEqual(['fresh', 'stale', 'accurate', 'done', 'unchanged']);
});

describe('an answer', () => {
  /** All three have the file. n1 has made three versions, at 1, 2 and 3 s; n2 one, at 0 s. */
  const having = (settings = {}) =>
    new Village(settings).publish(0, ['a']).publish(2, ['a']).at(1).publish(1, ['a']).at(2).publish(1).at(3).publish(1);
  const NONE_WRONG = { 'ghost holders': 0, 'missing holders': 0 };

  test('is as old, and as far behind, as its worst source, without the own one', () => {
    const village = having().at(4).publish(0).at(5);
    const rate = (version: number) => village.rate(0, WHO_HAS, holders(source(0), source(1, version), source(2)));
    expect([rate(2), rate(1), rate(0)]).toEqual([
      { verdict: 'fresh', measures: { ...NONE_WRONG, 'versions behind': 0, 'answer age': 5 * SECOND } },
      { verdict: 'stale', measures: { ...NONE_WRONG, 'versions behind': 1, 'answer age': 5 * SECOND } },
      { verdict: 'stale', measures: { ...NONE_WRONG, 'versions behind': 2, 'answer age': 5 * SECOND } },
    ]);
  });

  test('with a version that was never made has no age', () => {
    const village = new Village()
      .patch(1, { folder: ['a'] })
      .publish(2, ['a'])
      .at(5);
    expect(village.rate(0, WHO_HAS, holders(source(1), source(2, 7)))).toEqual({
      verdict: 'fresh',
      measures: { ...NONE_WRONG, 'versions behind': 0, 'answer age': 0 },
    });
  });

  test('names its ghosts before what it leaves out', () => {
    const village = having().stop(2);
    expect(village.rate(0, WHO_HAS, holders(source(2)))).toMatchObject({
      verdict: 'ghost',
      why: 'names peers that do not have a: n2',
      measures: { 'ghost holders': 1, 'missing holders': 2 },
    });
    expect(village.rate(0, WHO_HAS, holders(source(0)))).toEqual({
      verdict: 'missing',
      why: 'leaves out peers that have a: n1',
      measures: { 'ghost holders': 0, 'missing holders': 1, 'versions behind': 0 },
    });
  });

  test('is outdated after `maxAge` and the slack, unless it is wrong anyway', () => {
    const village = having({ maxAge: '10s', slack: '2s' });
    const all = holders(source(0), source(1, 2), source(2));
    expect(village.at(12).rate(0, WHO_HAS, all).verdict).toBe('fresh');
    expect(village.at(12, 1).rate(0, WHO_HAS, all).verdict).toBe('outdated');
    expect(village.at(13).rate(0, WHO_IS_THERE, members(0, 1, 2))).toEqual({
      verdict: 'outdated',
      formerly: 'fresh',
      why: 'it used metadata that was 13s old, and answers promise at most 10s',
      measures: { 'ghost members': 0, 'missing members': 0 },
    });
    expect(village.rate(0, WHO_HAS, holders(source(2))).verdict).toBe('missing');
  });

  test('about the files of a peer is compared with its folder, which is empty if it is dead', () => {
    const village = having();
    const rate = (...files: string[]) => {
      const outcome = { kind: 'files', source: files.length === 0 ? null : source(1, 2), files } as const;
      const { verdict, why } = village.rate(0, { kind: 'filesOf', origin: 1, quorum: 1 }, outcome);
      return `${verdict} ${why}`;
    };
    expect([rate('a'), rate(), rate('a', 'b')]).toEqual([
      'fresh undefined',
      'missing leaves out files that n1 has: a',
      'ghost names files that n1 does not have: b',
    ]);
    village.stop(1);
    expect([rate(), rate('a')]).toEqual(['fresh undefined', 'ghost names files that n1 does not have: a']);
  });

  test('about the members may leave out peers without a folder', () => {
    const village = new Village({ publishers: 2 });
    expect(village.rate(0, WHO_IS_THERE, members(0, 1)).verdict).toBe('fresh');
    expect(village.rate(0, WHO_IS_THERE, members(0)).why).toBe('leaves out live peers: n1');
    expect(village.stop(1).rate(0, WHO_IS_THERE, members(0, 1))).toEqual({
      verdict: 'ghost',
      why: 'names dead peers: n1',
      measures: { 'ghost members': 1, 'missing members': 0 },
    });
  });

  test.each([
    ['addFile', 'a', true, { verdict: 'done' }],
    ['addFile', 'a', false, { verdict: 'unchanged' }],
    ['addFile', 'b', true, { verdict: 'lost', why: 'n0 does not have b' }],
    ['removeFile', 'b', true, { verdict: 'done' }],
    ['removeFile', 'a', false, { verdict: 'lost', why: 'n0 still has a' }],
  ] as const)('to %s %s, changed: %s, is %j', (kind, file, changed, judgement) => {
    expect(having().rate(0, { kind, file }, { kind: 'folder', changed })).toEqual(judgement);
  });

  test('with an estimate is accurate below an error of 1 %', () => {
    const village = new Village(PUSH_SUM).stop(1).stop(2);
    const rate = (mean: number) => village.rate(0, { kind: 'estimate' }, { kind: 'estimate', mean });
    expect([rate(0.0099), rate(0.01)]).toEqual([
      { verdict: 'accurate', measures: { 'estimate error': 0.0099 } },
      { verdict: 'inaccurate', measures: { 'estimate error': 0.01 }, why: 'the mean is 0' },
    ]);
    village.world.set('n0', { boot: { ...village.world.process(0).boot, value: 1 / 3 } });
    expect(rate(1).why).toBe('the mean is 0.333333');
    expect([relativeError(-3, -4), relativeError(5, 4), relativeError(-2, 0)]).toEqual([0.25, 0.25, 2]);
  });
});

describe('the reason', () => {
  const EVERY = 'Peers read their folders every 30s.';
  const said = (village: Village, holder = 1) => explainKnowledge(holder, 0, village.world)?.sentences;

  test('for what a peer knows of a dead one says when it last heard of it', () => {
    const village = new Village().publish(0).at(2).tell(0, 1).at(5).stop(0).at(9);
    expect([said(village), said(village, 2)]).toEqual([
      ['n0 stopped 4s before, and could not say so.', 'n1 last got its folder 7s before.'],
      ['n0 stopped 4s before, and could not say so.'],
    ]);
  });

  test('for a live one goes from the first version to the folder that is not published', () => {
    const village = new Village();
    expect(said(village)).toEqual(['n0 had not read its folder yet, so no peer could know its files.', EVERY]);
    expect(said(village.publish(0).at(1))).toEqual(['n1 had nothing of n0, which made version 0 1s before.']);
    expect([said(village.tell(0, 1)), said(village, 0)]).toEqual([undefined, undefined]);
    const unread = ['n0 had not published its latest files yet.', EVERY];
    village.patch(0, { folder: ['a'] });
    expect([said(village), said(village, 0)]).toEqual([unread, unread]);
    village.publish(0).patch(0, { folder: [] }).world.isConnected = false;
    expect(said(village)).toEqual([
      'n1 still had version 0 of n0, which made version 1 just before.',
      'The network did not connect n0 and n1.',
      ...unread,
    ]);
    expect(said(village.tell(0, 1).at(3).restart(0).publish(0).at(5))).toEqual([
      'n0 restarted 2s before.',
      'n1 still has version 1 from before, so it takes version 0 for an old one.',
    ]);
  });

  test('is about the first peer that an answer has wrong', () => {
    const village = new Village({ publishers: 3 }, { nodes: 4 }).publish(0, ['a']).publish(1).publish(2, ['a']);
    const about = (operation: GossipOperation, outcome: GossipOutcome) =>
      gossip.explain?.(recordOf(0, operation, outcome), village.world, village.judged)?.processes;
    expect(about(WHO_HAS, holders(source(0)))).toEqual([0, 2]);
    expect(about(WHO_HAS, holders(source(0), source(1)))).toEqual([0, 1]);
    expect(about(WHO_IS_THERE, members(0, 1))).toEqual([0, 2]);
    expect(about({ kind: 'filesOf', origin: 1, quorum: 2 }, { kind: 'noQuorum' })).toEqual([0, 1]);
    expect([
      about(WHO_HAS, holders(source(0), source(2))),
      about(WHO_IS_THERE, members(0, 1, 2)),
      about({ kind: 'publish', quorum: 2 }, { kind: 'noQuorum' }),
    ]).toEqual([undefined, undefined, undefined]);
    village.stop(1);
    expect(about(WHO_IS_THERE, members(0, 1, 2))).toEqual([0, 1]);
  });

  test('of a property is that of its holder and origin, and there is none while it holds', () => {
    const village = new Village();
    const explain = () => gossip.properties['all up to date'].explain?.(village.world, village.judged);
    expect(explain()).toBeNull();
    village.publish(2).tell(2, 0);
    expect(explain()).toMatchObject({ sentences: [expect.stringMatching(/^n1 had nothing of n2/)], processes: [1, 2] });
  });

  test('includes each message that would have brought the metadata to the holder', () => {
    const village = new Village().publish(0).publish(2);
    const [wanted, other] = [0, 2].map((peer) => ({ metadata: village.stateOf(peer).own, ageUs: null }));
    const matters = (message: GossipMessage, to = 1) =>
      explainKnowledge(1, 0, village.world)?.matters?.(message, 2, to);
    const bringing: GossipMessage[] = [
      { kind: 'metadata', carried: wanted },
      { kind: 'entries', carried: [other, wanted] },
      { kind: 'rumors', carried: [wanted], pull: false },
    ];
    expect(bringing.map((message) => matters(message))).toEqual([true, true, true]);
    expect([matters(bringing[0], 2), matters({ kind: 'metadata', carried: other })]).toEqual([false, false]);
    expect(carriedIn({ kind: 'pull' })).toEqual([]);
  });

  test('for each flaw has a sentence, and names verdicts and properties that exist', async () => {
    const known = [...Object.keys(gossip.judge.verdicts), ...Object.keys(gossip.properties)];
    const flaws = Object.entries(gossip.flaws ?? {});
    expect(flaws.flatMap(([, { breaks }]) => breaks).filter((name) => !known.includes(name))).toEqual([]);
    const lines = [
      ...flaws.map(([trait, { sentence, breaks }]) => `${trait}: ${sentence}\n  ${breaks.join('; ')}\n`),
      ...(gossip.corrections ?? []).map(({ since, what }) => `since ${since}: ${what}\n`),
    ];
    await expect(lines.join('')).toMatchFileSnapshot('flaw-sentences.txt');
  });
});

describe('the numbers', () => {
  type Run = RunSummary<GossipTypes, JudgeState>;

  function runOf({ world, judged }: Village, some: Partial<Run> = {}): Run {
    const before = { judged: new Village().judged, gauges: {}, sentByKind: {}, processUpUs: 0 };
    const rest = { measuredFromUs: 0, sentByKind: {}, holdsSinceUs: {}, lastDisturbanceUs: null, processUpUs: 0 };
    return { world, judged, before, countEnded: () => 4, ...rest, ...some };
  }

  test('of a moment count the pairs of a holder and a live origin', () => {
    const village = new Village({}, { nodes: 7 }).publish(6).tell(6, 0, 1).patch(6, { bytesSent: 5 }).stop(6);
    // n1 is four versions behind, n2 three, and so on. n5 has none.
    for (const holder of [1, 2, 3, 4]) village.publish(0).tell(0, holder);
    village.publish(0).publish(1).tell(1, 0).suspect(0, 1, 6);
    village.patch(2, { bytesSent: 30, hot: [{} as never] });
    expect(gossip.gauges?.(village.world, village.judged)).toEqual({
      coverage: 0.25,
      ...{ 'entries fresh': 0.1, 'entries 1 behind': 0.1, 'entries 2 behind': 0.1, 'entries 3 or more behind': 0.2 },
      ...{ 'entries missing': 0.5, 'dead entries': 2, 'bytes sent': 35, 'infective peers': 1, 'suspected living': 1 },
    });
  });

  test('of a run without an update have no times to reach the peers', () => {
    const numbers = gossip.summary?.(runOf(new Village())) ?? {};
    expect(Object.keys(numbers).filter((name) => /%|read/.test(name))).toEqual([
      'reached 50%',
      'reached 99%',
      'reached 100%',
    ]);
    expect(Object.values(numbers).filter((value) => value !== 0)).toEqual([]);
  });

  test('of a run leave out the warm-up', () => {
    const village = new Village({}, { nodes: 4 }).publish(0).tell(0, 1).forget(1, 0).tell(0, 1).suspect(1, 0);
    const { judged } = village.at(1).suspect(1);
    village.at(10).publish(0).at(12).tell(0, 1).at(16).tell(0, 2).publish(1).suspect(2, 0).at(19).suspect(2);
    village.patch(0, { bytesSent: 700, receipts: 10 });
    const before = { judged, gauges: { 'bytes sent': 200 }, sentByKind: {}, processUpUs: 0 };
    const sentByKind = { metadata: 10, entries: 2, digest: 5, read: 3, copy: 3 };
    const run = runOf(village, { measuredFromUs: 10 * SECOND, before, sentByKind, processUpUs: 50 * SECOND });
    const never = (percent: number) => ({
      [`reached ${percent}%`]: 0,
      [`time to ${percent}%`]: Infinity,
      [`rounds to ${percent}%`]: Infinity,
    });
    expect(gossip.summary?.(run)).toEqual({
      ...{
        updates: 2,
        residue: 0.5,
        t_ave: 4 * SECOND,
        t_last: 6 * SECOND,
        't_ave in rounds': 2,
        't_last in rounds': 3,
      },
      ...{ 'reached 50%': 0.5, 'time to 50%': 2 * SECOND, 'rounds to 50%': 1, ...never(99), ...never(100) },
      ...{ 'traffic per site': 1.5, 'entry messages': 12, 'redundant messages': 6, redundancy: 0.6 },
      ...{ 'send rate': 10, 'messages per read': 1.5, flickers: 0, detections: 0, 'mean detection time': 0 },
      ...{ 'shortest detection time': 0, 'longest detection time': 0 },
      ...{ 'false suspicions': 1, 'false suspicion rate': 0.02, 'mean mistake time': 3 * SECOND },
    });
  });

  test('have the residue of the updates that had the time to spread, if there are any', () => {
    const village = new Village({}, { nodes: 4 }).publish(0).tell(0, 1, 2).at(1).publish(1);
    const residue = (moreUs: number) =>
      gossip.summary?.(runOf(village.at(0, village.world.config.spreadBoundUs + moreUs))).residue;
    expect([residue(-1), residue(0)]).toEqual([0.5, 0.25]);
  });

  test('of push-sum are there only if it is on, and if they have a value', () => {
    const ofPushSum = (values = {}) =>
      Object.fromEntries(Object.entries(values).filter(([name]) => name in ACCURACY_METRICS));
    const accuracy = ({ world, judged }: Village) => ofPushSum(gossip.gauges?.(world, judged));
    const pushSumRounds = (run: Run) => ofPushSum(gossip.summary?.(run));
    expect([accuracy(new Village()), pushSumRounds(runOf(new Village()))]).toEqual([{}, {}]);
    const village = new Village(PUSH_SUM, { nodes: 5 });
    const rounds = (sinceUs: number | null) =>
      pushSumRounds(runOf(village, { holdsSinceUs: { 'means accurate': sinceUs } }));
    expect([pushSumRounds(runOf(village)), rounds(null)]).toEqual([{}, { 'rounds until accurate': Infinity }]);
    for (const [peer, unchanged] of [3, 3, 2].entries()) {
      village.patch(peer, { pushSum: { ...village.stateOf(peer).pushSum!, unchanged, rounds: 10 + peer } });
    }
    village.patch(3, { pushSum: null });
    expect(rounds(6 * SECOND)).toEqual({ 'rounds until accurate': 3, 'rounds until the last stop': 11 });
    expect(accuracy(village)).toEqual({ 'largest estimate error': 1, 'stopped peers': 0.4 });
    for (const peer of [0, 1, 2, 3, 4]) village.stop(peer);
    expect(accuracy(village)).toEqual({ 'largest estimate error': 0, 'stopped peers': 0 });
  });
});
