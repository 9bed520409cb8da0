// The verdict on each kind of result.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { relativeError } from '../../../../protocols/gossip/judge/accuracy.ts';
import type { GossipOperation, GossipOutcome } from '../../../../protocols/gossip/types.ts';
import { SECOND } from '../../../../sim/index.ts';
import { runPlan } from '../../../support/protocols/runs.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';
import { JudgeFixture } from '../judge-fixture.ts';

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
    new JudgeFixture(settings)
      .publish(0, ['a'])
      .publish(2, ['a'])
      .at(1)
      .publish(1, ['a'])
      .at(2)
      .publish(1)
      .at(3)
      .publish(1);
  const NONE_WRONG = { 'ghost holders': 0, 'missing holders': 0 };

  test('is as old, and as far behind, as its worst source, without the own one', () => {
    const fixture = having().at(4).publish(0).at(5);
    const rate = (version: number) => fixture.rate(0, WHO_HAS, holders(source(0), source(1, version), source(2)));
    expect([rate(2), rate(1), rate(0)]).toEqual([
      { verdict: 'fresh', measures: { ...NONE_WRONG, 'versions behind': 0, 'answer age': 5 * SECOND } },
      { verdict: 'stale', measures: { ...NONE_WRONG, 'versions behind': 1, 'answer age': 5 * SECOND } },
      { verdict: 'stale', measures: { ...NONE_WRONG, 'versions behind': 2, 'answer age': 5 * SECOND } },
    ]);
  });

  test('with a version that was never made has no age', () => {
    const fixture = new JudgeFixture()
      .patch(1, { folder: ['a'] })
      .publish(2, ['a'])
      .at(5);
    expect(fixture.rate(0, WHO_HAS, holders(source(1), source(2, 7)))).toEqual({
      verdict: 'fresh',
      measures: { ...NONE_WRONG, 'versions behind': 0, 'answer age': 0 },
    });
  });

  test('names its ghosts before what it leaves out', () => {
    const fixture = having().stop(2);
    expect(fixture.rate(0, WHO_HAS, holders(source(2)))).toMatchObject({
      verdict: 'ghost',
      why: 'names dead peers: n2',
      measures: { 'ghost holders': 1, 'missing holders': 2 },
    });
    expect(fixture.rate(0, WHO_HAS, holders(source(0)))).toEqual({
      verdict: 'missing',
      why: 'leaves out peers that have a: n1',
      measures: { 'ghost holders': 0, 'missing holders': 1, 'versions behind': 0 },
    });
  });

  test('may name a peer that has stopped, or use a list that has aged, during its operation', () => {
    const fixture = having({ maxAge: '10s', slack: '2s' }).at(5).stop(2).at(14);
    const rate = (seconds: number, ...all) => fixture.rate(0, WHO_HAS, holders(...all), seconds * SECOND).verdict;
    expect([4, 5].map((seconds) => rate(seconds, source(0), source(1, 2), source(2)))).toEqual(['fresh', 'ghost']);
    expect([13, 14].map((seconds) => rate(seconds, source(0), source(1, 0)))).toEqual(['stale', 'outdated']);
    expect([4, 5].map((seconds) => fixture.rate(0, WHO_IS_THERE, members(0, 1, 2), seconds * SECOND).verdict)).toEqual([
      'fresh',
      'ghost',
    ]);
  });

  test('tells dead ghosts from live ones', () => {
    const { why } = having()
      .stop(2)
      .rate(0, { ...WHO_HAS, file: 'z' }, holders(source(1), source(2)));
    expect(why).toBe('names dead peers: n2, and peers that do not have z: n1');
  });

  test('is outdated after `maxAge` and the slack, unless it is wrong anyway', () => {
    const fixture = having({ maxAge: '10s', slack: '2s' });
    const all = holders(source(0), source(1, 2), source(2));
    expect(fixture.at(12).rate(0, WHO_HAS, all).verdict).toBe('fresh');
    expect(fixture.at(12, 1).rate(0, WHO_HAS, all).verdict).toBe('outdated');
    expect(fixture.at(13).rate(0, WHO_IS_THERE, members(0, 1, 2))).toEqual({
      verdict: 'outdated',
      why: 'it used metadata that was 13s old, but the staleness bound is 10s',
      measures: { 'ghost members': 0, 'missing members': 0 },
    });
    expect(fixture.rate(0, WHO_HAS, holders(source(2))).verdict).toBe('missing');
  });

  test('about the files of a peer is compared with its folder, which is empty if it is dead', () => {
    const fixture = having();
    const rate = (...files: string[]) => {
      const outcome = { kind: 'files', source: files.length === 0 ? null : source(1, 2), files } as const;
      const { verdict, why } = fixture.rate(0, { kind: 'filesOf', origin: 1, quorum: 1 }, outcome);
      return `${verdict} ${why}`;
    };
    expect([rate('a'), rate(), rate('a', 'b')]).toEqual([
      'fresh undefined',
      'missing leaves out files that n1 has: a',
      'ghost names files that n1 does not have: b',
    ]);
    fixture.stop(1);
    expect([rate(), rate('a')]).toEqual(['fresh undefined', 'ghost names files of the dead peer n1: a']);
  });

  test('about the members may leave out peers without a folder', () => {
    const fixture = new JudgeFixture({ publishers: 2 });
    expect(fixture.rate(0, WHO_IS_THERE, members(0, 1)).verdict).toBe('fresh');
    expect(fixture.rate(0, WHO_IS_THERE, members(0)).why).toBe('leaves out live peers: n1');
    expect(fixture.stop(1).rate(0, WHO_IS_THERE, members(0, 1))).toEqual({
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
    const fixture = new JudgeFixture(PUSH_SUM).stop(1).stop(2);
    const rate = (mean: number) => fixture.rate(0, { kind: 'estimate' }, { kind: 'estimate', mean });
    expect([rate(0.0099), rate(0.01)]).toEqual([
      { verdict: 'accurate', measures: { 'estimate error': 0.0099 } },
      { verdict: 'inaccurate', measures: { 'estimate error': 0.01 }, why: 'the mean is 0' },
    ]);
    fixture.world.set('n0', { boot: { ...fixture.world.process(0).boot, value: 1 / 3 } });
    expect(rate(1).why).toBe('the mean is 0.333333');
    expect([relativeError(-3, -4), relativeError(5, 4), relativeError(-2, 0)]).toEqual([0.25, 0.25, 2]);
  });
});

test.each([
  ['addFile', 'new', 'missing'],
  ['removeFile', 'old', 'ghost'],
])('%s counts only when a slow disk has saved it', (change, file, verdictOnceSaved) => {
  const scenario = `duration: 10s, participants: { writer: { files: [old] }, reader: {} }, config: { phase: together },
    script: [{ at: 4s, disk: { nodes: writer, latency: 2s } }, { at: 5s, ${change}: { node: writer, file: ${file} } },
      { at: 6s, whoHas: { node: reader, file: ${file} } }, { at: 8s, whoHas: { node: reader, file: ${file} } }]`;
  const verdicts = runPlan(gossip, planFrom(gossip, scenario), { watch: [] }).verdicts('whoHas');
  expect(verdicts).toEqual({ fresh: 1, [verdictOnceSaved]: 1 });
});

describe('a version from before a restart, with the number of the newest version,', () => {
  /** n0 has n1's version 0 of 0 s. n1 has restarted at 10 s, and made another version 0. */
  function afterRestart() {
    const fixture = new JudgeFixture().publish(1, ['a']).tell(1, 0);
    return fixture.at(10).restart(1).publish(1, ['a', 'b']);
  }

  test('is one version behind, and as old as it really is', () => {
    expect(afterRestart().rate(0, WHO_HAS, holders(source(1)))).toMatchObject({
      verdict: 'stale',
      measures: { 'versions behind': 1, 'answer age': 10 * SECOND },
    });
  });

  test('does not count for the quorum of a write', () => {
    const fixture = afterRestart();
    const copyOf = (metadata) => ({ copies: [{ origin: 1, metadata }] });
    fixture.patch(1, copyOf(fixture.stateOf(1).own)).patch(0, copyOf(fixture.held(0, 1)));
    const written = { kind: 'files', source: source(1), files: ['a', 'b'] } as const;
    expect(fixture.rate(1, { kind: 'publish', quorum: 2 }, written)).toEqual({
      verdict: 'lost',
      why: 'only 1 of 2 peers have saved it',
    });
  });
});
