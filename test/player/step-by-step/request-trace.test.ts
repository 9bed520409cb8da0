/** Which messages of a log belong to a request, and the arrows that they become. */
import { describe, expect, it } from 'vitest';
import {
  selectCurrentArrows,
  type TracedMessage,
  toArrows,
  traceExplanation,
  traceRequest,
} from '../../../player/step-by-step/request-trace.ts';
import type { EntryKind, LogEntry, Sending } from '../../../player/timeline/log-entry.ts';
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
  const [ask, ping] = [{ kind: 'ask' }, { kind: 'ping' }];
  const sends = (to: number, message = ask, kind: Sending['kind'] = 'message') => ({
    sent: [{ kind, to, message, purpose: message.kind }],
  });
  const FIRST = { ...QUESTION, ...sends(1) };

  it('has a retry from the moment when it is sent, but no routine that the request has started', () => {
    const log = [FIRST, at(11, 10, 'timer', -1, 0, sends(2)), at(12, 10, 'timer', -1, 0, sends(3, ping))];
    expect(traceRequest(OPEN, log).map(({ to }) => to)).toEqual([1, 2]);
  });

  it('goes on after a timer that a response has set, whatever it sends', () => {
    const asked = at(11, 10, 'message', 0, 1, { subject: ask, ...sends(0) });
    const response = at(12, 11, 'message', 1, 0, { subject: ask });
    const log = [FIRST, asked, response, at(13, 12, 'timer', -1, 0, sends(2, ping))];
    expect(traceRequest(OPEN, log).map(({ to }) => to)).toEqual([1, 0, 2]);
  });

  it('takes a message in flight for lost only if a timer has tried again', () => {
    const trace = (parts = {}) => traceRequest(ENDED, [FIRST, at(11, 10, 'timer', -1, 0, parts), answer(11, 10)]);
    expect(trace()).toEqual([]);
    expect(trace(sends(2))).toMatchObject([{ kind: 'loss', to: 1 }]);
  });

  it('follows a request that returns at once, until none of its messages is on its way', () => {
    const forwards = at(11, 10, 'message', 0, 1, { subject: ask, ...sends(2) });
    const log = [FIRST, answer(10, -1), forwards, at(12, 11, 'message', 1, 2, { subject: ask })];
    const routine = [at(13, 11, 'timer', -1, 1, sends(3)), at(14, 13, 'message', 1, 3, { subject: ask })];
    const trace = (entries: LogEntry[]) => traceRequest(ENDED, entries).map(({ to, event }) => `${to} in ${event}`);
    expect(trace(log.slice(0, 3))).toEqual(['1 in 111', '2 in Infinity']);
    expect(trace([...log, ...routine])).toEqual(['1 in 111', '2 in 112']);
  });

  it('keeps a call that has failed although no process took or dropped it', () => {
    const log = [{ ...QUESTION, ...sends(1, ask, 'request') }, at(11, 10, 'failure', 1, 0), answer(11, 10)];
    expect(traceRequest(ENDED, log)).toMatchObject([{ kind: 'loss', sentIn: 110, failure: { event: 111 } }]);
  });

  it('does not call a request lost that times out while it waits at its receiver', () => {
    const waits = at(11, 10, 'request', 0, 1, { subject: ask, step: null });
    const log = [{ ...QUESTION, ...sends(1, ask, 'request') }, waits, at(12, 10, 'failure', 1, 0), answer(12, 10)];
    expect(traceRequest(ENDED, log)).toMatchObject([{ kind: 'request', failure: { event: 112 } }]);
  });

  it('has a request over TCP from the step that made the call, and nothing after the result', () => {
    const log = [
      { ...QUESTION, ...sends(1, ask, 'request') },
      at(11, 10, 'network', 0, 1),
      at(12, 11, 'network', 1, 0),
      at(13, 12, 'request', 0, 1, { subject: ask, call: 5, ...sends(5, ping, 'reply') }),
      at(14, 13, 'reply', 1, 0, { subject: ping, ...sends(1) }),
      answer(14, 13),
      at(15, 14, 'message', 0, 1, { subject: ask }),
    ];
    expect(told(traceRequest(ENDED, log))).toEqual(['request 13 of 10 in 110', 'reply 14 of 13 in 113']);
  });

  it.each<[string, Partial<LogEntry>, readonly LogEntry[], readonly string[]]>([
    ['the step of another request', {}, [at(12, 3, 'operation', -1, 0, { operation: 8, ...sends(2) })], []],
    ['a loss of another request', {}, [at(12, 3, 'loss', 0, 2)], []],
    ['a message to the sender itself', sends(1), [], []],
    ['the start of a process', {}, [at(12, 11, 'start', -1, 2, sends(1))], []],
    ['the result of another request', sends(2), [at(12, 11, 'outcome')], ['message 1 → 2']],
    ['a timer of a server that owes its response', {}, [at(12, 11, 'timer', -1, 1, sends(2))], ['message 1 → 2']],
    ['a timer of a server that has responded', sends(0), [at(12, 11, 'timer', -1, 1, sends(2))], ['message 1 → 0']],
    ['a loss when it is sent', sends(2), [at(11, 10, 'loss', 1, 2, { subject: ask })], ['loss 1 → 2']],
    ['a loss at a dead process', sends(2), [at(12, 11, 'loss', 1, 2, { subject: ask })], ['loss 1 → 2']],
  ])('after %s', (_, reaction, more, expected) => {
    const log = [FIRST, at(11, 10, 'message', 0, 1, { subject: ask, ...reaction }), ...more];
    const hops = traceRequest(OPEN, log).map(({ kind, from, to }) => `${kind} ${from} → ${to}`);
    expect(hops).toEqual(['message 0 → 1', ...expected]);
  });

  it('has the whole route from the issuer, if the request has waited behind another one', () => {
    const log = [
      QUESTION,
      at(11, 2, 'message', 3, 0, sends(1)),
      at(12, 11, 'message', 0, 1, { subject: ask, ...sends(0) }),
      at(13, 12, 'message', 1, 0, { subject: ask }),
      answer(13, 12),
    ];
    expect(told(traceRequest(ENDED, log))).toEqual([
      'message 12 of 11 in 111, stray',
      'message 13 of 12 in 112, stray',
    ]);
  });

  it('has the message of another request that brought its answer', () => {
    const log = [FIRST, at(12, 2, 'message', 3, 2), at(13, 12, 'message', 2, 0), answer(13, 12)];
    expect(told(traceRequest(ENDED, log))).toEqual(['message 13 of 12 in 0, stray']);
  });

  it('trusts the number of the operation if the log has lost the beginning', () => {
    const log = [at(13, 12, 'message', 1, 2, OWN), at(14, 12, 'message', 1, 2)];
    expect(told(traceRequest(OPEN, log))).toEqual(['message 13 of 12 in 0']);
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
