// How the judge explains wrong results and violated properties. `-u` rewrites the texts.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { explainKnowledge } from '../../../../protocols/gossip/judge/explain.ts';
import { carriedIn, type GossipMessage } from '../../../../protocols/gossip/messages.ts';
import type { GossipOperation, GossipOutcome } from '../../../../protocols/gossip/types.ts';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { isLong } from '../../../support/long.ts';
import { at, crash, named, operation, partition } from '../../../support/protocols/runs.ts';
import { recordOf } from '../../../support/protocols/stub-world.ts';
import { type Case, whyInAll } from '../../../support/protocols/why.ts';
import { JudgeFixture } from '../judge-fixture.ts';

const WHO_HAS: GossipOperation = { kind: 'whoHas', file: 'a' };
const WHO_IS_THERE: GossipOperation = { kind: 'whoIsThere' };
const source = (origin: number, version = 0) => ({ origin, incarnation: 0, version, ageUs: null });
const holders = (...all: ReturnType<typeof source>[]): GossipOutcome => ({ kind: 'holders', holders: all });
const members = (...origins: number[]): GossipOutcome => ({
  kind: 'members',
  members: origins.map((origin) => ({ origin, incarnation: 0, version: 0, files: [] })),
});

describe('the reason', () => {
  const EVERY = 'Peers scan their folders every 30s.';
  const said = (fixture: JudgeFixture, holder = 1) =>
    explainKnowledge(holder, 0, fixture.world, fixture.judged)?.sentences;

  test('for what a peer knows of a dead one names the version that it has', () => {
    const fixture = new JudgeFixture().publish(0).at(2).tell(0, 1).at(5).stop(0).at(9);
    expect([said(fixture), said(fixture, 2)]).toEqual([
      ['n0 stopped 4s earlier, without notifying the others.', 'n1 still had version 0 of n0.'],
      ['n0 stopped 4s earlier, without notifying the others.'],
    ]);
  });

  test('does not say that no peer could know the files of one that has restarted', () => {
    const fixture = new JudgeFixture().publish(0).tell(0, 1).at(3).restart(0);
    expect(said(fixture)).toEqual(['n0 had not scanned its folder since its restart.', EVERY]);
  });

  test('for a missing file names an old version only if the latest one has the file', () => {
    const fixture = new JudgeFixture().publish(0).tell(0, 1).publish(0);
    const firstSentence = () =>
      gossip.explain({ operation: WHO_HAS, outcome: holders(), issuer: 1 }, fixture.world, fixture.judged).sentences[0];
    fixture.patch(0, { folder: ['a'] });
    expect(firstSentence()).toContain('not published');
    fixture.publish(0);
    expect(firstSentence()).toContain('still had version 0');
  });

  test('for a live one compares versions, and ignores unpublished files', () => {
    const fixture = new JudgeFixture();
    expect(said(fixture)).toEqual(['n0 had not scanned its folder yet, so no peer could know its files.', EVERY]);
    expect(said(fixture.publish(0).at(1))).toEqual(['n1 had no metadata of n0, which published version 0 1s earlier.']);
    expect([said(fixture.tell(0, 1)), said(fixture, 0)]).toEqual([undefined, undefined]);
    fixture.patch(0, { folder: ['a'] });
    expect([said(fixture), said(fixture, 0)]).toEqual([undefined, undefined]);
    fixture.publish(0).patch(0, { folder: [] }).world.isConnected = false;
    expect(said(fixture)).toEqual([
      'n1 still had version 0 of n0, which published version 1 just before.',
      'A partition separated n0 from n1.',
    ]);
    expect(said(fixture.tell(0, 1).at(3).restart(0).publish(0).at(5))).toEqual([
      'n0 restarted 2s earlier.',
      'n1 still has version 1 from before the restart, so it rejects version 0 as older.',
    ]);
  });

  test('is about the first peer that an answer has wrong', () => {
    const fixture = new JudgeFixture({ publishers: 3 }, { nodes: 4 }).publish(0, ['a']).publish(1).publish(2, ['a']);
    const about = (operation: GossipOperation, outcome: GossipOutcome) =>
      gossip.explain?.(recordOf(0, operation, outcome), fixture.world, fixture.judged)?.processes;
    expect(about(WHO_HAS, holders(source(0)))).toEqual([0, 2]);
    expect(about(WHO_HAS, holders(source(0), source(1)))).toEqual([0, 1]);
    expect(about(WHO_IS_THERE, members(0, 1))).toEqual([0, 2]);
    expect(about({ kind: 'filesOf', origin: 1, quorum: 2 }, { kind: 'noQuorum' })).toBeUndefined();
    expect([
      about(WHO_HAS, holders(source(0), source(2))),
      about(WHO_IS_THERE, members(0, 1, 2)),
      about({ kind: 'publish', quorum: 2 }, { kind: 'noQuorum' }),
    ]).toEqual([undefined, undefined, undefined]);
    fixture.stop(1);
    expect(about(WHO_IS_THERE, members(0, 1, 2))).toEqual([0, 1]);
  });

  test('of a property is that of its holder and origin, and there is none while it holds', () => {
    const fixture = new JudgeFixture();
    const explain = () => gossip.properties['all up to date'].explain?.(fixture.world, fixture.judged);
    expect(explain()).toBeNull();
    fixture.publish(2).tell(2, 0);
    expect(explain()).toMatchObject({
      sentences: [expect.stringMatching(/^n1 had no metadata of n2/)],
      processes: [1, 2],
    });
  });

  test('includes each message that would have brought the metadata to the holder', () => {
    const fixture = new JudgeFixture().publish(0).publish(2);
    const [wanted, other] = [0, 2].map((peer) => ({ metadata: fixture.stateOf(peer).own, ageUs: null }));
    const matters = (message: GossipMessage, to = 1) =>
      explainKnowledge(1, 0, fixture.world, fixture.judged)?.matters?.(message, 2, to);
    const bringing: GossipMessage[] = [
      { kind: 'metadata', carried: wanted },
      { kind: 'entries', carried: [other, wanted] },
      { kind: 'rumors', carried: [wanted], pull: false },
    ];
    expect(bringing.map((message) => matters(message))).toEqual([true, true, true]);
    expect([matters(bringing[0], 2), matters({ kind: 'metadata', carried: other })]).toEqual([false, false]);
    expect(carriedIn({ kind: 'pull' })).toEqual([]);
  });
});

const asks = (seconds: number, name: string, args: Readonly<Record<string, unknown>> = {}, node = 'n0') =>
  at(seconds * SECOND, operation(name, node, args));
const whoHas = (seconds: number) => asks(seconds, 'whoHas', { file: 'new' });
const filesOf = (seconds: number) => asks(seconds, 'filesOf', { peer: 'n1' });
const adds = (seconds: number) => asks(seconds, 'addFile', { file: 'new' }, 'n1');
const removes = (seconds: number) => asks(seconds, 'removeFile', { file: 'new' }, 'n1');
const away = (seconds: number, forUs: number) => at(seconds * SECOND, partition(named('n1'), forUs));
const restart = at(9 * SECOND, crash('n1', SECOND));

const CASES: Readonly<Record<string, Case>> = {
  'nothing is published': { actions: [filesOf(0.1), asks(0.1, 'whoIsThere')] },
  'a file is not published yet': { actions: [adds(9), whoHas(9.1), filesOf(9.1)] },
  'a file is published as if it were there': { actions: [adds(6), removes(12), whoHas(12.1)] },
  'the news is on its way': {
    actions: [adds(6), whoHas(10.3), whoHas(11.3)],
    network: { latency: { kind: 'constant', us: 400 * MILLISECOND } },
  },
  'the network does not connect the two': {
    actions: [adds(6), away(7, 8 * SECOND), whoHas(12)],
    properties: ['all up to date'],
  },
  'the data is too old': { actions: [away(5, 12 * SECOND), filesOf(16)], durationUs: 17 * SECOND },
  'a peer is suspected': {
    actions: [away(5, 12 * SECOND), asks(14, 'whoIsThere')],
    durationUs: 15 * SECOND,
    properties: ['no false suspicion'],
  },
  'a peer has old data of a live one': {
    variant: 'described',
    actions: [away(4, 12 * SECOND)],
    settings: { t1: '2s', expiry: '5s', t4: '1s', maxAge: '4s' },
    properties: ['no zombie', 'no stale names'],
  },
  'a peer publishes too seldom': {
    variant: 'described',
    settings: { t1: '9s', expiry: '2s', t4: '1s' },
    properties: ['no zombie'],
  },
  'a peer has crashed': { actions: [at(9 * SECOND, crash('n1')), asks(10, 'whoIsThere')] },
  'a peer has left': {
    actions: [at(9 * SECOND, { kind: 'leave', who: named('n1'), guard: false }), asks(10, 'whoIsThere')],
  },
  'a peer has crashed, and nothing is forgotten': {
    actions: [at(9 * SECOND, crash('n1')), asks(10, 'whoIsThere')],
    settings: { expiry: 'never' },
  },
  'a peer has crashed, and the others keep it alive': {
    variant: 'described',
    actions: [at(5 * SECOND, crash('n1'))],
    settings: { t1: '1s', expiry: '2s', t4: '500ms', slack: '2s' },
    properties: ['no zombie'],
  },
  'a peer has restarted, and the others ignore it': {
    variant: 'described',
    actions: [restart, asks(10.1, 'addFile', { file: 'new' }, 'n1'), filesOf(16), asks(19, 'whoIsThere')],
    settings: { t1: '1s', expiry: 'never' },
    durationUs: 20 * SECOND,
    properties: ['restarts heard', 'no false suspicion'],
  },
  'expired data comes back': {
    variant: 'described',
    actions: [at(4 * SECOND, crash('n1'))],
    settings: { expiry: '4s', t4: '3s' },
    durationUs: 15 * SECOND,
    properties: ['no flicker'],
  },
};

test.runIf(isLong)('the explanation of each kind of wrong result', async () => {
  const common = {
    variant: 'hardened',
    nodes: 5,
    durationUs: 13 * SECOND,
    network: { latency: { kind: 'constant', us: 50 * MILLISECOND } },
    settings: {
      ...{ t1: '5s', t2: '1s', t3: '1s', t4: '5s', expiry: '30s' },
      ...{ maxAge: '10s', suspicion: '8s', slack: '1s', files: 1 },
    },
  } as const;
  await expect(whyInAll(gossip, common, CASES)).toMatchFileSnapshot('testdata/explain.txt');
});
