// The verdict on each kind of result.

import { describe, expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import type { Operation, Outcome } from '../../../../protocols/chord/types.ts';
import { SECOND } from '../../../../sim/index.ts';
import { at, crash, operation, type Parts, run } from '../../../support/protocols/runs.ts';
import { file, files, p } from '../peers.ts';
import { DOWN, found, type Moment, recordOf, routeTo, worldOf } from '../stub-world.ts';

const IDS = [8, 20, 40, 63];
const ALL_DOWN = { 8: DOWN, 20: DOWN, 40: DOWN, 63: DOWN };
const CORRECT = { verdict: 'correct' };
const lookup = (key: number): Operation => ({ kind: 'lookup', key });

function verdict(operation: Operation, outcome: Outcome | null, moment: Moment = {}, ids = IDS) {
  const { world, judged } = worldOf(ids, moment);
  return chord.judge.verdict(judged, judged, recordOf(8, operation, outcome), world);
}

describe('a lookup', () => {
  const measures = { 'path length': 1, 'time-outs': 0 };

  test.each<[string, Outcome, Moment, object]>([
    ['the successor', found(30, 40, 20), {}, CORRECT],
    [
      'another member',
      found(30, 63, 20),
      { peers: { 40: { name: 'ana' } } },
      { verdict: 'wrong', why: 'key 30 belongs to ana (40), the result was 63' },
    ],
    [
      'a dead peer',
      found(30, 40, 20),
      { peers: { 40: DOWN } },
      { verdict: 'stale', why: 'key 30 belongs to 63, the result was 40, which is gone' },
    ],
    [
      'a peer of an empty ring',
      found(30, 40, 20),
      { peers: ALL_DOWN },
      { verdict: 'stale', why: 'key 30 belongs to no member, the result was 40, which is gone' },
    ],
    [
      'the successor of another key',
      found(31, 40, 20),
      {},
      { verdict: 'wrong', why: 'the client asked for key 30, but the result is for key 31' },
    ],
  ])('that names %s', (_what, outcome, moment, expected) => {
    expect(verdict(lookup(30), outcome, moment)).toEqual({ ...expected, measures });
  });

  test('counts dead answers only with verify', () => {
    expect(verdict(lookup(30), found(30, 40, 20), { settings: { verify: true } }).measures).toEqual({
      ...measures,
      'dead answers': 0,
    });
  });

  test('without an answer has failed', () => {
    expect(verdict(lookup(30), { kind: 'notFound', route: { ...routeTo(30, 20), timeouts: 2 } })).toEqual({
      verdict: 'failed',
      why: 'no result for key 30 after 1 hop and 2 timeouts',
      measures: { 'time-outs': 2 },
    });
    expect(verdict(lookup(30), null)).toEqual({ verdict: 'failed', why: 'it ended without an outcome' });
  });

  test('has a stretch only to a peer that it found', () => {
    const outcomes: Outcome[] = [found(30, 40), { kind: 'notFound', route: routeTo(30) }];
    expect(outcomes.map((outcome) => chord.judge.stretch?.found(outcome))).toEqual([40, null]);
  });
});

describe('an upload', () => {
  const upload: Operation = { kind: 'upload', file: file(30) };
  const route = routeTo(30);

  test('must reach the successor, with the right file', () => {
    const stored = (at: number, name = 'f30') =>
      verdict(upload, { kind: 'stored', file: { ...file(30), name }, at: p(at), holders: 2, route });
    const measures = { holders: 2 };
    expect([stored(40), stored(63), stored(40, 'other')]).toEqual([
      { ...CORRECT, measures },
      { verdict: 'wrong', why: 'key 30 belongs to 40, the result was 63', measures },
      { verdict: 'wrong', why: 'the client asked for f30, but the result is for other', measures },
    ]);
    expect(verdict(upload, { kind: 'notStored', file: file(30), route })).toEqual({
      verdict: 'failed',
      why: 'no result for key 30 after 0 hops and 0 timeouts',
    });
  });

  test.each(['shared', 'downloaded', 'unshared'])('may be refused only if the peer lacks the file: %s', (list) => {
    const refused = (key: number) =>
      verdict(
        upload,
        { kind: 'notInDirectory', name: 'f30' },
        { peers: { 8: { directory: { shared: [], downloaded: [], [list]: files(key) } } } },
      );
    expect([refused(31), refused(30)]).toEqual([CORRECT, { verdict: 'wrong', why: '8 has f30' }]);
  });
});

describe('a download', () => {
  const download: Operation = { kind: 'download', key: 30, name: 'f30' };
  const route = routeTo(30);
  const lost = { placed: [30], peers: { 40: DOWN, 63: DOWN } };
  const missed = 'f30 was not found after 0 hops and 0 timeouts';

  test.each<['noSuchFile' | 'notFetched', string, Moment, object]>([
    ['noSuchFile', 'was never stored', {}, CORRECT],
    ['notFetched', 'was never stored', {}, { verdict: 'failed', why: `${missed}; no peer has it` }],
    ['noSuchFile', 'is there', { placed: [30] }, { verdict: 'false negative', why: `${missed}; 40 has it` }],
    ['notFetched', 'is there', { placed: [30] }, { verdict: 'failed', why: `${missed}; 40 has it` }],
    ['noSuchFile', 'is lost', lost, { verdict: 'lost', why: 'no peer has f30 any more' }],
    ['notFetched', 'is lost', lost, { verdict: 'lost', why: 'no peer has f30 any more' }],
  ])('%s, for a file that %s', (kind, _what, moment, expected) => {
    expect(verdict(download, { kind, name: 'f30', route }, moment)).toEqual(expected);
  });

  test('of the file is correct, from any peer, if some peer has shared it', () => {
    const fetched = { kind: 'fetched', file: file(30), from: p(20), route } as const;
    expect(verdict(download, fetched, { placed: [30] })).toEqual(CORRECT);
    expect(verdict(download, fetched).verdict).toBe('wrong');
  });
});

describe('the tables of a peer', () => {
  const EMPTY = {
    verdict: 'false negative',
    why: 'an entry of its routing tables is empty, although there are other members',
  };
  const wrong = (why: string) => ({ verdict: 'wrong', why });
  const info = (before: number | null, list: readonly number[], moment: Moment = {}, ids = IDS) =>
    verdict(
      { kind: 'info' },
      { kind: 'info', me: p(8), predecessor: before === null ? null : p(before), successors: list.map(p), files: [] },
      moment,
      ids,
    );

  test('name each neighbour in turn; padding does not count', () => {
    expect(info(63, [20, -21, 40])).toEqual(CORRECT);
    expect(info(63, [40])).toEqual(wrong('key 9 belongs to 20, the result was 40'));
    expect(info(63, [20, 63])).toEqual(wrong('key 21 belongs to 40, the result was 63'));
    expect(info(40, [20])).toEqual(wrong('key 41 belongs to 63, the result was 8'));
    expect(info(63, [20], { peers: { 63: DOWN } })).toEqual({
      verdict: 'stale',
      why: 'key 63 belongs to 8, the result was 63, which is gone',
    });
  });

  test('may have empty places only if there is no other member', () => {
    expect([info(63, [-9]), info(null, [20], {}, [8, 20])]).toEqual([EMPTY, EMPTY]);
    expect([info(null, [8], {}, [8]), info(null, [], { peers: { 8: { phase: 'joining' } } })]).toEqual([
      CORRECT,
      CORRECT,
    ]);
  });

  test('have the successor of each start as finger', () => {
    const table = (id: number | null) =>
      verdict(
        { kind: 'fingerTable' },
        {
          kind: 'fingerTable',
          fingers: [
            ...[9, 10, 12, 16].map((start) => ({ start, peer: p(20) })),
            { start: 24, peer: id === null ? null : p(id) },
            { start: 40, peer: p(40) },
          ],
        },
      );
    expect([table(40), table(63), table(null)]).toEqual([
      CORRECT,
      wrong('key 24 belongs to 40, the result was 63'),
      EMPTY,
    ]);
  });

  test('list the files that it keeps', () => {
    const listed = (...keys: number[]) =>
      verdict(
        { kind: 'files' },
        { kind: 'files', files: files(...keys), shared: [], downloaded: [] },
        { placed: [1, 2] },
      );
    const other = wrong('these are not the files that 8 stores');
    expect([listed(1, 2), listed(1), listed(1, 3)]).toEqual([CORRECT, other, other]);
  });
});

/** A ring of four. It checks predecessors every ten seconds, but successors and fingers only once an hour. */
const base: Parts = {
  variant: 'paper',
  durationUs: 60 * SECOND,
  settings: {
    idBits: 6,
    ids: [8, 20, 40, 56],
    successors: 2,
    stabilize: '1h',
    fixFingers: '1h',
    checkPredecessor: '10s',
  },
};

function judged(kind: 'info' | 'fingerTable', node: string, actions: Parts['actions'] = []) {
  const result = run(chord, { ...base, actions: [...actions, at(40 * SECOND, operation(kind, node))] });
  return result.simulation.history[0].judgement;
}

test('tables that are as the membership are correct', () => {
  expect(judged('info', '8')).toEqual({ verdict: 'correct' });
  expect(judged('fingerTable', '8')).toEqual({ verdict: 'correct' });
});

test('tables that name a dead peer are stale', () => {
  const dead = [at(20 * SECOND, crash('20'))];
  const why = 'key 9 belongs to 40, the result was 20, which is gone';
  expect(judged('info', '8', dead)).toEqual({ verdict: 'stale', why });
  expect(judged('fingerTable', '8', dead)).toEqual({ verdict: 'stale', why });
});

test('a member that knows no predecessor, though there are other members, is not correct', () => {
  expect(judged('info', '20', [at(20 * SECOND, crash('8'))])).toEqual({
    verdict: 'false negative',
    why: 'an entry of its routing tables is empty, although there are other members',
  });
});
