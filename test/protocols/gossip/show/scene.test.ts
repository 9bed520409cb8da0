/** The pictures of gossip, for states that a test has set. */

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { viewWith } from '../../../../protocols/gossip/show/view.ts';
import type { GossipOperation, GossipOutcome, GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Arrow, type InFlight, type OperationRecord, type SceneFocus, SECOND } from '../../../../sim/index.ts';
import { focusOn, recordOf } from '../../../support/protocols/stub-world.ts';
import { JudgeFixture } from '../judge-fixture.ts';

type Focus = Partial<SceneFocus<GossipTypes>>;

const sceneOf = ({ world, judged }: JudgeFixture, some: Focus = {}) =>
  gossip.scene!(world, judged, focusOn(world, some));
const viewOf = ({ world, judged }: JudgeFixture, selected: number | null = null) =>
  viewWith(world, judged, selected ?? 0, []);
const followedIn = (fixture: JudgeFixture, some: Focus = {}) =>
  sceneOf(fixture, some).axis?.find((one) => one.isFollowed)?.label;
/** The cells of the first column. */
const columnOf = (fixture: JudgeFixture) =>
  sceneOf(fixture).marks.map(({ cells = [] }) => `${cells[0].kind} ${cells[0].text ?? ''}`.trim());

function sending(fixture: JudgeFixture, origin: number, ...receivers: number[]): void {
  const message = { kind: 'metadata', carried: { metadata: fixture.stateOf(origin).own, ageUs: null } };
  const flights = receivers.map((to) => ({ from: origin, to, message }) as InFlight<GossipTypes>);
  fixture.world.flights = [...fixture.world.flights, ...flights];
}

describe('the matrix', () => {
  const FACTS = ['row: a peer', 'column: whose files it knows', 'v5: 5th update'].map((text) => [[text, 'quiet']]);

  test('is empty before the first version', () => {
    const arrow = { from: 0, to: 1, words: ['read'] } as unknown as Arrow;
    expect(sceneOf(new JudgeFixture(), { arrows: [arrow] })).toEqual({
      form: 'matrix',
      axis: [],
      marks: [0, 1, 2].map((process) => ({ process, at: process, cells: [] })),
      arrows: [{ from: 0, to: 1, words: [] }],
      facts: FACTS,
      boxes: [0, 1, 2].map((process) => expect.objectContaining({ process })),
      steps: [],
      now: ['No peer has published an update yet.'],
    });
  });

  test('has the curve of one folder, and the files of the selected peer', () => {
    const fixture = new JudgeFixture()
      .publish(0)
      .at(1)
      .publish(1, ['a'])
      .patch(1, { folder: ['a', 'b'] });
    expect(sceneOf(fixture.at(2), { selected: 1 })).toMatchObject({
      axis: [
        { label: 'n0', at: 0, isFollowed: false },
        { label: 'n1', at: 1, isFollowed: true },
      ],
      card: [
        ['a', ['published']],
        ['b', ['not published yet']],
      ],
      now: ['1 of 3 peers has the latest update of ', ['n1', 'followed'], '.'],
      list: [['Update of ', ['n1', 'followed']], ['age: 1.0s'], ['50%: not yet'], ['100%: not yet']],
    });
    const { now, list, curve } = sceneOf(fixture.at(2.5).tell(1, 0).at(4).tell(1, 2).at(30), { selected: 1 });
    expect([now?.[0], ...(list ?? []).slice(1).flat()]).toEqual([
      ...['3 of 3 peers have the latest update of ', 'age: 29.0s', '50%: 1.5s', '100%: 3.0s'],
    ]);
    expect(curve).toMatchObject({ most: 3, nowUs: 29 * SECOND, endUs: 5 * SECOND });
    expect([...new Set(curve?.steps.map(({ us, count }) => `${us / SECOND}s ${count}`))]).toEqual([
      '0s 1',
      '1.5s 2',
      '3s 3',
    ]);
  });

  test('rounds the share of each step up to whole peers', () => {
    const fixture = new JudgeFixture({}, { nodes: 5 }).publish(0);
    for (let peer = 1; peer < 5; peer++) fixture.tell(0, peer);
    expect(sceneOf(fixture).curve?.steps.map(({ count }) => count)).toEqual([
      1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4, 5, 5, 5, 5, 5,
    ]);
  });

  test.each([
    [0, 1],
    [1, 1],
    [1.1, 2],
    [2, 2],
    [2.1, 5],
    [5, 5],
    [5.1, 10],
    [11, 20],
    [51, 100],
  ])('after %f s has an axis of %i s', (seconds, end) => {
    expect(sceneOf(new JudgeFixture().publish(0).at(seconds)).curve?.endUs).toBe(end * SECOND);
  });

  test('leaves some room after the last peer', () => {
    const endAfter = (seconds: number) =>
      sceneOf(new JudgeFixture().publish(0).at(seconds).tell(0, 1, 2).at(60)).curve?.endUs;
    expect([endAfter(4), endAfter(4.5)]).toEqual([5 * SECOND, 10 * SECOND]);
  });

  test('says how old each entry is, and what is on its way', () => {
    const fixture = new JudgeFixture({}, { nodes: 6 }).publish(0).tell(0, 1).publish(0).tell(0, 2);
    sending(fixture, 0, 1);
    fixture.publish(0).tell(0, 3, 4).suspect(4, 0);
    const known = ['newest v2', 'older v0', 'behind v1', 'newest v2', 'suspected v2', 'unknown'];
    expect(columnOf(fixture)).toEqual(known);
    sending(fixture.publish(5).publish(5).publish(5), 5, 1, 2);
    expect(columnOf(fixture)).toEqual(known);
    sending(fixture, 0, 1, 2, 3, 5);
    expect(columnOf(fixture)).toEqual(['newest v2', 'coming v0', 'coming v1', 'newest v2', 'suspected v2', 'coming']);
    expect(columnOf(fixture.stop(5))[5]).toBe('unknown');
  });

  test('lists the files of each copy, with those that it lacks and those that are gone', () => {
    const fixture = new JudgeFixture().publish(0, ['a', 'b']).tell(0, 1).publish(0, ['a', 'c']);
    const lists = sceneOf(fixture).marks.map(({ cells }) => cells[0].lines.map(([[text]]) => text));
    expect(lists).toEqual([['a', 'c'], ['lacks c', '✕ b', 'a'], []]);
  });

  test('marks an entry that should have been deleted, and not a right suspicion', () => {
    const fixture = (expiry: string) =>
      new JudgeFixture({ expiry, t4: '3s', slack: '2s' }).at(1).publish(0).tell(0, 1).suspect(1, 0).stop(0);
    const cell = (each: JudgeFixture) => columnOf(each)[1];
    expect([cell(fixture('20s').at(26)), cell(fixture('20s').at(26, 1))]).toEqual(['newest v0', 'overdue v0']);
    expect(cell(fixture('never').at(10_000))).toBe('newest v0');
  });

  test('shows nothing for a version that was never made, or for an origin that has not published since its start', () => {
    const fixture = new JudgeFixture().publish(0);
    fixture.store(1, { ...fixture.stateOf(0).own, version: 5 }).restart(0);
    expect(viewOf(fixture).matrix.cells).toEqual(Array(3).fill([{ kind: 'nothing' }]));
  });

  test('keeps the column of a dead peer while another one remembers it, or while it is followed', () => {
    const fixture = new JudgeFixture().publish(0).publish(1).tell(1, 2).stop(1);
    const labels = (some: Focus = {}) => sceneOf(fixture, some).axis?.map(({ label }) => label);
    expect(labels()).toEqual(['n0', '✕n1']);
    fixture.forget(2, 1);
    expect([labels(), labels({ selected: 1 })]).toEqual([['n0'], ['n0', '✕n1']]);
    expect(sceneOf(fixture, { selected: 1 }).now).toEqual([
      '0 of 2 peers have the latest update of ',
      ['n1', 'followed'],
      ', which has stopped.',
    ]);
  });

  test('follows a folder of which most live peers know something old', () => {
    const fixture = new JudgeFixture({}, { nodes: 4 }).publish(0).publish(1).tell(1, 0, 2).publish(1).stop(3);
    expect(followedIn(fixture)).toBe('n0');
    expect([followedIn(fixture.publish(1)), followedIn(fixture, { selected: 0 })]).toEqual(['n1', 'n0']);
    expect(followedIn(fixture.restart(3))).toBe('n0');
    expect(followedIn(new JudgeFixture().publish(0).publish(1).tell(1, 0, 2).at(1000))).toBe('n1');
  });

  test('has 64 rows and columns around the selected peer in the view, and a request leads to any other origin', () => {
    const fixture = new JudgeFixture({}, { nodes: 100 });
    for (let peer = 0; peer < 90; peer++) fixture.publish(peer);
    const ends = (selected: number | null) => {
      const { rows, columns } = viewOf(fixture, selected).matrix;
      return [rows, columns].map((each) => `${each[0]}-${each.at(-1)}`).join(' ');
    };
    expect([null, 40, 89, 95].map(ends)).toEqual(['0-63 0-63', '8-71 8-71', '36-99 26-89', '36-99 26-89']);
    const followed = recordOf<GossipTypes>(0, { kind: 'filesOf', origin: 85, quorum: 1 }, null);
    expect(sceneOf(fixture, { followed, isHeld: true }).marks[85].word).toBe('origin');
  });
});

describe('a question', () => {
  const FILES_OF: GossipOperation = { kind: 'filesOf', origin: 1, quorum: 1 };
  const judged = (verdict: string) => ({ judgement: { verdict } });

  test.each<readonly [Partial<OperationRecord<GossipTypes>>, boolean, string]>([
    [{}, false, 'n0'],
    [judged('stale'), false, 'n0'],
    [judged('missing'), false, 'n1'],
    [judged('ghost'), false, 'n1'],
    [{ scripted: true }, false, 'n1'],
    [{}, true, 'n1'],
  ])('with %j, held: %s, leaves the picture at %s', (some, isHeld, label) => {
    const fixture = new JudgeFixture().publish(0).publish(1);
    const focus = { followed: recordOf<GossipTypes>(2, FILES_OF, null, some), isHeld };
    const { now, detail } = sceneOf(fixture, focus);
    expect(followedIn(fixture, focus)).toBe(label);
    expect([now === undefined, detail]).toEqual(
      label === 'n1' ? [true, ['n2 knows nothing of n1.']] : [false, undefined],
    );
    expect(followedIn(fixture, { ...focus, selected: 0 })).toBe('n0');
  });

  test('has a line on what the asked peer knows of the folder', () => {
    const fixture = new JudgeFixture();
    const detail = (issuer = 2) =>
      sceneOf(fixture, { followed: recordOf<GossipTypes>(issuer, FILES_OF, null), isHeld: true }).detail?.[0];
    const steps = [
      () => fixture,
      () => fixture.publish(1).tell(1, 2),
      () => fixture.publish(1),
      () => fixture.patch(1, { folder: ['a'] }),
      () => fixture.stop(1),
    ];
    expect(steps.map((step) => step() && detail())).toEqual([
      'n2 knows nothing of n1.',
      'n2 has the latest version of n1.',
      'n2 has version 0 of n1, but the latest is 1.',
      'n1 has not published its latest files yet.',
      'n1 has stopped, but n2 still has its version 0.',
    ]);
    fixture.restart(1).publish(1);
    expect(detail(1)).toBe('n1 has published its latest files.');
  });

  const named = (...origins: number[]): GossipOutcome => ({
    kind: 'holders',
    holders: origins.map((origin) => ({ origin, incarnation: 0, version: 0, ageUs: null })),
  });

  test.each<readonly [GossipOperation, GossipOutcome | null, string, string | undefined]>([
    [{ kind: 'addFile', file: 'a' }, null, 'done', 'n4'],
    [{ kind: 'removeFile', file: 'a' }, null, 'done', 'n4'],
    [{ kind: 'whoHas', file: 'a' }, named(2, 3), 'fresh', 'n2'],
    [{ kind: 'whoHas', file: 'a' }, named(2), 'missing', 'n3'],
    [{ kind: 'whoHas', file: 'a' }, named(2, 4), 'ghost', 'n4'],
    [{ kind: 'whoHas', file: 'a' }, named(1, 2), 'ghost', '✕n1'],
    [{ kind: 'whoHas', file: 'b' }, named(), 'fresh', undefined],
    [{ kind: 'whoIsThere' }, null, 'fresh', undefined],
  ])('%j with %j, which is %s, is about %s', (operation, outcome, verdict, label) => {
    const fixture = new JudgeFixture({}, { nodes: 5 }).publish(0).publish(4);
    for (const peer of [1, 2, 3]) fixture.publish(peer, ['a']);
    const focus = { followed: recordOf<GossipTypes>(4, operation, outcome, judged(verdict)), isHeld: true };
    expect(followedIn(fixture.stop(1), focus)).toBe(label ?? 'n0');
    expect(sceneOf(fixture, focus).detail !== undefined).toBe(label !== undefined);
  });
});

describe('push-sum', () => {
  function estimating(value: number, ...sums: number[]) {
    const fixture = new JudgeFixture({ pushSum: { every: '1s' } }, { nodes: sums.length });
    for (const [peer, sum] of sums.entries()) {
      fixture.world.set(`n${peer}`, { boot: { ...fixture.world.process(peer).boot, value } });
      fixture.patch(peer, { pushSum: { ...fixture.stateOf(peer).pushSum!, sum } });
    }
    return fixture;
  }
  const levels = (fixture: JudgeFixture) => sceneOf(fixture).axis?.map(({ label }) => label);

  test('plots the estimates around their mean', () => {
    expect(sceneOf(estimating(100, 100, 300, 50, 100).stop(2))).toEqual({
      form: 'plot',
      now: ['2 of 3 peers know the ', ['mean', 'followed'], ' to within 1 %.'],
      facts: [[['↑ estimate', 'quiet']], [['→ peer', 'quiet']]],
      axis: [
        { label: 'mean 100', at: 0.5, isFollowed: true },
        { label: '-100', at: 0 },
        { label: '300', at: 1 },
      ],
      marks: [
        { process: 0, at: 0.125, out: 0.5, note: '100' },
        { process: 1, at: 0.375, out: 1, note: '300' },
        { process: 2, at: 0.625, out: 0.375, note: '50' },
        { process: 3, at: 0.875, out: 0.5, note: '100' },
      ],
    });
  });

  test('counts the estimates with an error below 1 %', () => {
    const fixture = estimating(100, 100.9, 99.1, 101, 100).patch(3, { pushSum: null });
    expect(sceneOf(fixture).now?.[0]).toBe('2 of 3 peers know the ');
  });

  test('has an axis that reaches at least 0, or 1 if the mean is 0, also when all peers are dead', () => {
    expect(levels(estimating(4, 4, 4))).toEqual(['mean 4', '0', '8']);
    expect(levels(estimating(0, 0, 0))).toEqual(['mean 0', '-1', '1']);
    expect(levels(estimating(4, 4, 4).stop(0).stop(1))).toEqual(['mean 0', '-4', '4']);
  });
});

test('one peer sees how long the others have been silent, and which it suspects', () => {
  const fixture = new JudgeFixture({}, { nodes: 4 })
    .publish(0)
    .publish(2)
    .at(1)
    .tell(0, 1)
    .tell(2, 1)
    .suspect(1, 2)
    .at(8.9);
  expect(gossip.seenBy?.(fixture.world, 1)).toEqual({
    form: 'circle',
    marks: [
      { process: 1, at: 0.25, label: 'n1', word: 'peer' },
      { process: 0, at: 0, label: 'n0', note: '7s', state: 'up', word: 'trusted' },
      { process: 2, at: 0.5, label: 'n2', note: 'failed?', state: 'stopped', word: 'suspected' },
    ],
    now: ['As ', ['n1', 'followed'], ' sees it: seconds since each heartbeat.'],
  });
});
