/** Which messages of a log belong to a request, and the arrows that they become. */
import { describe, expect, it } from 'vitest';
import type { EntryKind, LogEntry } from '../../../session/playback/event-log.ts';
import {
  selectCurrentArrows,
  type TracedMessage,
  toArrows,
  traceExplanation,
  traceRequest,
} from '../../../session/view/request-trace.ts';
import type { InFlight } from '../../../sim/index.ts';
import { arrowWith, entryWith, recordWith } from '../fixtures.ts';

/** Process 0 is asked in the event with the sequence number 10, at the time 10. */
const OPEN = recordWith({ id: 7, startUs: 10, startSequence: 10 });
const ENDED = { ...OPEN, endUs: 99 };
const OWN = { operation: 7 };

/** Its time is its sequence number, and its event is 100 more. */
function at(sequence: number, cause: number, kind: EntryKind, from = -1, to = 0, parts: Partial<LogEntry> = {}) {
  const step = kind === 'network' || kind === 'loss' || kind === 'outcome' ? null : { before: null };
  const subject = { kind: `m${sequence}` };
  const place = { event: 100 + sequence, timeUs: sequence, sequence, cause };
  return entryWith({ ...place, kind, peer: from, process: to, subject, step, ...parts });
}

const QUESTION = at(10, -1, 'operation', -1, 0, OWN);
const answer = (sequence: number, cause: number) => at(sequence, cause, 'outcome', -1, 0, OWN);
const told = (trace: readonly TracedMessage[]) =>
  trace.map(
    ({ kind, sequence, cause, sentIn, isStray }) =>
      `${kind} ${sequence} of ${cause} in ${sentIn}${isStray ? ', stray' : ''}`,
  );

describe('the trail of a request', () => {
  it('has a request over TCP from the moment when its sender acted', () => {
    const log = [
      QUESTION,
      at(11, 10, 'network', 0, 1, OWN),
      at(12, 11, 'network', 1, 0),
      at(13, 12, 'request', 0, 1),
      at(14, 13, 'reply', 1, 0),
      answer(14, 13),
      at(15, 14, 'message', 0, 1),
    ];
    const usual = { isStray: false };
    expect(traceRequest(ENDED, log)).toEqual([
      {
        ...usual,
        from: 0,
        to: 1,
        message: { kind: 'm13' },
        kind: 'request',
        event: 113,
        timeUs: 13,
        sequence: 13,
        cause: 10,
        sentIn: 110,
        sentAtUs: 10,
      },
      {
        ...usual,
        from: 1,
        to: 0,
        message: { kind: 'm14' },
        kind: 'reply',
        event: 114,
        timeUs: 14,
        sequence: 14,
        cause: 13,
        sentIn: 113,
        sentAtUs: 13,
      },
    ]);
  });

  const FIRST = at(11, 10, 'message', 0, 1, OWN);

  it.each<[string, readonly LogEntry[], readonly string[]]>([
    ['a message of another request', [at(12, 10, 'message', 0, 2, { operation: 8 })], []],
    ['a message of the same operation with another cause', [at(12, 3, 'message', 0, 2, OWN)], []],
    [
      'the answer of another request',
      [at(12, 11, 'outcome'), at(13, 11, 'message', 1, 2)],
      ['message 13 of 11 in 111'],
    ],
    ['a message to the sender itself', [at(12, 11, 'message', 1, 1)], []],
    ['a message that no process took', [at(12, 11, 'message', 1, 2, { step: null })], []],
    ['an entry without a message', [at(12, 11, 'message', 1, 2, { subject: null })], []],
    ['a timer of the first event', [at(12, 10, 'timer', -1, 0, OWN), at(13, 12, 'message', 0, 1)], []],
    [
      'a timer of a later event',
      [at(12, 11, 'timer', -1, 1), at(13, 12, 'message', 1, 2)],
      ['message 13 of 12 in 112'],
    ],
    ['a timer of a timer', [at(12, 11, 'timer'), at(13, 12, 'timer'), at(14, 13, 'message', 1, 2)], []],
    ['a failure', [at(12, 11, 'failure', 2, 1), at(13, 12, 'message', 1, 2)], ['message 13 of 12 in 112']],
    ['a start', [at(12, 11, 'start', -1, 2), at(13, 12, 'message', 2, 1)], []],
    ['a loss when it is sent', [at(11, 10, 'loss', 1, 2)], ['loss 11 of 11 in 111']],
    [
      'a loss at a dead process',
      [at(12, 11, 'message', 1, 2, { step: null }), at(12, 11, 'loss', 1, 2)],
      ['loss 12 of 11 in 111'],
    ],
    ['a loss of another request', [at(12, 3, 'loss', 0, 2)], []],
  ])('after %s', (_, more, expected) => {
    expect(told(traceRequest(OPEN, [QUESTION, FIRST, ...more]))).toEqual(['message 11 of 10 in 110', ...expected]);
  });

  it('has what the issuer lost in the first event, but not what others lost in it', () => {
    expect(told(traceRequest(OPEN, [QUESTION, at(10, -1, 'loss', 0, 1), at(10, -1, 'loss', 2, 1)]))).toEqual([
      'loss 10 of 10 in 110',
    ]);
  });

  it('begins at the time of the question', () => {
    const early = at(9, 10, 'message', 0, 1, OWN);
    expect(told(traceRequest(OPEN, [at(8, 1, 'timer'), early, QUESTION, FIRST]))).toEqual(['message 11 of 10 in 110']);
    expect(told(traceRequest(OPEN, [early, { ...FIRST, timeUs: 10 }]))).toEqual(['message 11 of 10 in 0']);
  });

  it('trusts the number of the operation if the log has lost the beginning', () => {
    expect(told(traceRequest(OPEN, [at(13, 12, 'message', 1, 2, OWN), at(14, 12, 'message', 1, 2)]))).toEqual([
      'message 13 of 12 in 0',
    ]);
  });

  it('has the messages in flight while the request is open', () => {
    const flight = (sequence: number, cause: number, from: number, transport: InFlight['transport']): InFlight => {
      return { sequence, cause, from, to: 3, transport, sentAtUs: 0, arrivesAtUs: 0, message: { kind: 'm' } };
    };
    const flying = [
      flight(20, 10, 0, 'datagram'),
      flight(21, 11, 1, 'reply'),
      flight(22, 10, 1, 'datagram'),
      flight(23, 4, 0, 'request'),
    ];
    const trace = traceRequest(OPEN, [QUESTION, FIRST], { findInFlight: (isWanted) => flying.filter(isWanted) }).slice(
      1,
    );
    expect(told(trace)).toEqual(['message 20 of 10 in 110', 'reply 21 of 11 in 111']);
    expect(trace.map(({ event }) => event)).toEqual([Infinity, Infinity]);
    expect(traceRequest(ENDED, [QUESTION], { findInFlight: (isWanted) => flying.filter(isWanted) })).toEqual([]);
  });
});

describe('an answer that the request did not cause', () => {
  const OWN_MESSAGE = at(11, 10, 'message', 0, 1, OWN);
  const straysOf = (...log: readonly LogEntry[]) => {
    const last = log[log.length - 1];
    const trace = traceRequest(ENDED, [QUESTION, ...log, answer(last.sequence, last.cause)]);
    return trace.filter(({ isStray }) => isStray).map(({ sequence }) => sequence);
  };

  it.each<[string, readonly LogEntry[], readonly number[]]>([
    ['a datagram', [at(12, 2, 'message', 3, 2), at(13, 12, 'message', 2, 0)], [13]],
    [
      'replies, back to a request of another process',
      [at(12, 2, 'request', 3, 2), at(13, 12, 'reply', 2, 3), at(14, 13, 'reply', 3, 0)],
      [13, 14],
    ],
    [
      'replies, back to a request of the issuer',
      [at(12, 2, 'message', 2, 0), at(13, 12, 'request', 0, 2), at(14, 13, 'reply', 2, 0)],
      [13, 14],
    ],
    ['only replies', [at(13, 2, 'reply', 2, 3), at(14, 13, 'reply', 3, 0)], [13, 14]],
    [
      'a reply after a timer',
      [at(12, 2, 'reply', 3, 2), at(13, 12, 'timer', -1, 2), at(14, 13, 'reply', 2, 0)],
      [12, 14],
    ],
    ['what the scenario did', [at(13, 13, 'reply', 2, 3), at(14, 13, 'reply', 3, 0)], [14]],
    ['its own message', [at(12, 11, 'reply', 1, 0)], []],
  ])('came from %s', (_, log, strays) => {
    expect(straysOf(OWN_MESSAGE, ...log)).toEqual(strays);
  });

  it('came the whole way from the issuer, if the request waited in a queue', () => {
    const way = [
      at(11, 2, 'message', 3, 0),
      at(12, 11, 'message', 0, 1),
      at(13, 12, 'reply', 0, 2),
      at(14, 13, 'message', 2, 0),
    ];
    expect(straysOf(...way)).toEqual([12, 13, 14]);
  });
});

it('the trail of an explanation has its messages and losses', () => {
  const entries = [
    at(1, 0, 'timer', 1, 0),
    at(2, 1, 'request', 0, 1),
    at(3, 2, 'loss', 1, 0),
    at(4, 2, 'message', 1, 1),
    at(5, 2, 'message', 1, 0, { subject: null }),
  ];
  expect(told(traceExplanation(entries.map((entry) => ({ entry }))))).toEqual([
    'request 2 of 1 in 102',
    'loss 3 of 2 in 103',
  ]);
});

describe('arrows', () => {
  const [ask, reply] = [{ kind: 'ask' }, { kind: 'reply' }];
  const words = ['the ask', 'ask'];
  const sent = (from: number, to: number, sentIn: number, parts: Partial<TracedMessage> = {}): TracedMessage => {
    return {
      from,
      to,
      message: ask,
      kind: 'message',
      event: 50,
      sequence: 0,
      cause: sentIn,
      sentIn,
      isStray: false,
      ...parts,
    };
  };
  const arrows = (trace: readonly TracedMessage[], isWrong = false) =>
    toArrows(trace, isWrong, ({ kind }) => `the ${kind}`);

  it('are numbered in the order in which they left', () => {
    expect(arrows([sent(1, 3, 2, { event: Infinity }), sent(0, 1, 1), sent(0, 2, 1, { kind: 'loss' })])).toEqual([
      arrowWith(0, 1, { words, arrivedIn: 50 }),
      arrowWith(0, 2, { words, fate: 'lost' }),
      arrowWith(1, 3, { words, fate: 'sent', step: 2 }),
    ]);
  });

  it('are one for a message that was sent again, and two for two messages', () => {
    expect(arrows([sent(0, 1, 1, { kind: 'loss' }), sent(0, 1, 1)])).toEqual([
      arrowWith(0, 1, { words, arrivedIn: 50 }),
    ]);
    expect(arrows([sent(0, 1, 1), sent(0, 1, 1, { message: { kind: 'ask' } })])).toHaveLength(2);
    expect(arrows([sent(0, 1, 1), sent(0, 1, 2)])).toHaveLength(2);
  });

  it('carry their reply once it has arrived', () => {
    const asked = [sent(0, 1, 1), sent(0, 2, 1), sent(3, 1, 2)];
    const replies = (parts: Partial<TracedMessage>) =>
      arrows([...asked, sent(1, 0, 3, { kind: 'reply', message: reply, ...parts })]).map((arrow) => arrow.reply);
    expect(replies({})).toEqual([reply, null, null]);
    expect(replies({ event: Infinity })).toEqual([null, null, null]);
    expect(replies({ to: 4 })).toEqual([null, null, null, null]);
    expect(arrows([sent(0, 1, 1), sent(1, 0, 2)])).toHaveLength(2);
  });

  it('are wrong for a stray datagram that brought a wrong answer', () => {
    const trace = [sent(0, 1, 1), sent(0, 2, 1, { isStray: true }), sent(0, 3, 1, { isStray: true, kind: 'request' })];
    expect(arrows(trace, true).map(({ isWrong }) => isWrong)).toEqual([false, true, false]);
    expect(arrows(trace, false).map(({ isWrong }) => isWrong)).toEqual([false, false, false]);
  });
});

describe('the current arrows, with a limit of 2 for quiet', () => {
  it.each<[string, [startUs: number, endUs?: number][], number[]]>([
    ['stay for a while after the last one', [[7, 8]], [7]],
    ['then go', [[6, 7]], []],
    [
      'include old ones of a request that was never quiet',
      [
        [0, 3],
        [4, 6],
        [6, 9],
      ],
      [0, 4, 6],
    ],
    [
      'leave out those before a long quiet',
      [
        [0, 1],
        [4, 9],
      ],
      [4],
    ],
    ['include one that is in flight, however old', [[0, 1], [1]], [0, 1]],
  ])('%s', (_, spans, expected) => {
    const arrows = spans.map(([startUs, endUs]) => arrowWith(0, 1, { startUs, endUs }));
    expect(selectCurrentArrows(arrows, 10, 2).map(({ startUs }) => startUs)).toEqual(expected);
  });
});
