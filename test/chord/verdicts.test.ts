// What the judge says of each kind of answer, and how it explains a wrong one.
import { describe, expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { isStored, type JudgeState, storedCount, storedFile, storedFiles } from '../../protocols/chord/judge/state.ts';
import type { Note, Operation, Outcome } from '../../protocols/chord/types.ts';
import { SECOND } from '../../sim/index.ts';
import { file, files, p } from './conversation.ts';
import { DOWN, found, type Moment, NOW_US, recordOf, routeTo, worldOf } from './given-world.ts';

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
      { verdict: 'wrong', why: 'key 30 belongs to ana (40), the answer was 63' },
    ],
    [
      'a dead peer',
      found(30, 40, 20),
      { peers: { 40: DOWN } },
      { verdict: 'stale', why: 'key 30 belongs to 63, the answer was 40, which is gone' },
    ],
    [
      'a peer of an empty ring',
      found(30, 40, 20),
      { peers: ALL_DOWN },
      { verdict: 'stale', why: 'key 30 belongs to no member, the answer was 40, which is gone' },
    ],
    [
      'the successor of another key',
      found(31, 40, 20),
      {},
      { verdict: 'wrong', why: 'the client asked for key 30, the answer is about key 31' },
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
      why: 'no answer for key 30 after 1 hop and 2 time-outs',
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
      { verdict: 'wrong', why: 'key 30 belongs to 40, the answer was 63', measures },
      { verdict: 'wrong', why: 'the client asked for f30, the answer is about other', measures },
    ]);
    expect(verdict(upload, { kind: 'notStored', file: file(30), route })).toEqual({
      verdict: 'failed',
      why: 'no answer for key 30 after 0 hops and 0 time-outs',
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
  const missed = 'f30 was not found after 0 hops and 0 time-outs';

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

  test('of the file is correct, from any peer', () => {
    expect(verdict(download, { kind: 'fetched', file: file(30), from: p(20), route })).toEqual(CORRECT);
  });
});

describe('the tables of a peer', () => {
  const EMPTY = { verdict: 'false negative', why: 'a place in its tables is empty, though there are other members' };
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
    expect(info(63, [40])).toEqual(wrong('key 9 belongs to 20, the answer was 40'));
    expect(info(63, [20, 63])).toEqual(wrong('key 21 belongs to 40, the answer was 63'));
    expect(info(40, [20])).toEqual(wrong('key 41 belongs to 63, the answer was 8'));
    expect(info(63, [20], { peers: { 63: DOWN } })).toEqual({
      verdict: 'stale',
      why: 'key 63 belongs to 8, the answer was 63, which is gone',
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
            { start: 9, peer: p(20) },
            { start: 24, peer: id === null ? null : p(id) },
          ],
        },
      );
    expect([table(40), table(63), table(null)]).toEqual([
      CORRECT,
      wrong('key 24 belongs to 40, the answer was 63'),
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
    const other = wrong('these are not the files that 8 keeps');
    expect([listed(1, 2), listed(1), listed(1, 3)]).toEqual([CORRECT, other, other]);
  });
});

describe('the judge remembers', () => {
  const { world, judged: first } = worldOf(IDS, { placed: [5, 30], peers: { 40: DOWN } });
  const noted = (...notes: readonly Note[]) =>
    notes.reduce<JudgeState>(
      (judged, note) => chord.judge.observe(judged, { kind: 'noted', address: 8, note }, world),
      first,
    );

  test('each stored file once, in order', () => {
    const judged = noted(
      ...[50, 30, 9, 50].map((key): Note => ({ kind: 'stored', file: file(key), at: p(8), holders: 1 })),
    );
    expect(Array.from({ length: storedCount(judged) }, (_, i) => storedFile(judged, i))).toEqual(files(5, 30, 50, 9));
    expect(
      storedFiles(judged)
        .map(({ key }) => key)
        .sort((a, b) => a - b),
    ).toEqual([5, 9, 30, 50]);
    expect(storedFiles(judged), 'properties ask after most events').toBe(storedFiles(judged));
    expect([5, 9, 10].map((key) => isStored(judged, key, `f${key}`))).toEqual([true, true, false]);
  });

  test('each live member that was taken for dead', () => {
    const deaths = (id: number) =>
      noted({ kind: 'takenForDead', at: p(id).address }, { kind: 'successorDead', peer: p(id) }, { kind: 'isolated' })
        .falseDeaths;
    expect([deaths(20), deaths(40), deaths(-21)]).toEqual([2, 0, 0]);
  });

  test('changes of phase and uploads; it does not ask for other changes or operations', () => {
    const { state } = world.process(8);
    expect(
      [
        { ...state, phase: 'leaving' as const },
        { ...state, busy: true },
      ].map((next) => chord.judge.watches?.(state, next)),
    ).toEqual([true, false]);
    const upload: Operation = { kind: 'upload', file: file(1) };
    expect([upload, lookup(1)].map((operation) => chord.judge.begins?.(operation))).toEqual([true, false]);
    expect(chord.judge.observe(first, { kind: 'began', record: recordOf(8, upload) }, world).uploads).toBe(1);
  });

  test('the same object while the members stay the same', () => {
    expect(chord.judge.observe(first, { kind: 'started', address: 8 }, world)).toBe(first);
  });
});

describe('the reason for a wrong answer', () => {
  const CHECK = 'Peers check their successor every 5s.';
  const reason = (outcome: Outcome | null, moment: Moment = {}) => {
    const { world, judged } = worldOf(IDS, moment);
    return chord.explain?.(recordOf(8, lookup(30), outcome), world, judged);
  };

  test('is null if the answer is right, or if there is no answer or no member', () => {
    expect([reason(found(30, 40)), reason(null), reason(found(30, 40), { peers: ALL_DOWN })]).toEqual([
      null,
      null,
      null,
    ]);
  });

  test.each([
    ['is down', DOWN],
    ['has started again, and is still joining', { ...DOWN, status: 'up', phase: 'joining' } as const],
  ])('is a peer that %s', (_what, peer) => {
    expect(reason(found(30, 40, 63, 20), { peers: { 40: peer } })).toEqual({
      sentences: ['40 stopped 2s before, and 20 had not noticed.', CHECK],
      processes: [20, 40, 63],
    });
  });

  test('is a peer that is still leaving', () => {
    expect(reason(found(30, 63), { peers: { 40: { phase: 'leaving' } } })).toEqual({
      sentences: ['40 was leaving, but not gone yet, and 8 already named the peer behind it.'],
      processes: [8, 63, 40],
    });
  });

  test('is a peer that was not known; it is new for a minute', () => {
    const started = (agoUs: number) =>
      reason(found(30, 63, 20), { peers: { 40: { startedAtUs: NOW_US - agoUs }, 63: { stoppedAtUs: 1 } } })?.sentences;
    expect(started(60 * SECOND)).toEqual(['20 did not know 40, and named the peer behind it.', CHECK]);
    expect(started(59 * SECOND)).toEqual([
      '20 did not know 40 yet, and named the peer behind it.',
      '40 started to join only 59s before.',
      CHECK,
    ]);
  });

  test('never calls a member of the first ring new', () => {
    const sentences = [0, 1].map((startedAtUs) => {
      const { world, judged } = worldOf(IDS, { peers: { 40: { startedAtUs } } });
      return chord.explain?.(recordOf(8, lookup(30), found(30, 63)), { ...world, nowUs: SECOND }, judged)?.sentences
        .length;
    });
    expect(sentences).toEqual([2, 3]);
  });

  test.each<[Moment, string]>([
    [{ settings: { maintenance: { until: '100s' } } }, 'do not check their successor here'],
    [{ settings: { stabilize: 'off' } }, 'do not check their successor here'],
    [{ variant: 'described', settings: { ping: '2s' } }, 'check their successor every 2s'],
    [{ settings: { stabilize: { uniform: ['1s', '3s'] } } }, 'check their successor every 1s to 3s'],
    [{ settings: { stabilize: { exponential: '3s' } } }, 'check their successor at random times'],
  ])('says how often peers check: %j', (moment, text) => {
    expect(reason(found(30, 63), moment)?.sentences.at(-1)).toBe(`Peers ${text}.`);
  });
});
