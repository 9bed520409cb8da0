/** The log of a run: an entry for each thing that happens, its text, and what the log forgets. */
import { describe, expect, it, test } from 'vitest';
import { EventLog } from '../../../player/time-travel/event-log.ts';
import { createEntry, type LogEntry } from '../../../player/timeline/log-entry.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { Texts } from '../../../player/wording/texts.ts';
import type { Action, ObservedEvent } from '../../../sim/index.ts';
import type { Fact } from '../../../sim/steps/recorder.ts';
import { loadText } from '../../support/load-text.ts';
import { entryWith, recordWith, times } from '../fixtures.ts';
import { GREETINGS, open, playerOf, QUIET } from '../open.ts';

const { plan } = loadText(QUIET);
const texts = new Texts(plan.system, playerOf(QUIET).simulation.world);

const eventWith = (parts: Partial<ObservedEvent>): ObservedEvent => ({
  number: 9,
  sequence: 20,
  timeUs: 500,
  kind: 'action',
  process: -1,
  peer: -1,
  cause: 10,
  bornUs: 400,
  subject: null,
  operation: 3,
  says: null,
  started: null,
  ...parts,
});

const RUNS = {
  'greetings, a crash and a restart': `${GREETINGS}expect: [ all are up: always ]`,
  'a violation that is expected, and a property that is not true yet': `${QUIET.replace('1h', '9s')}faults: [ { at: 1s, leave: greeter-1 } ]
expect: [ all are up: violated, greeter-0 has heard a beat: eventually by 10s ]`,
  'a property that must never hold': `${QUIET.replace('1h', '9s')}expect: [ greeter-0 has heard a beat: never ]`,
  'a pause, a cut, and a request whose process ends': `${QUIET}script:
  - { at: 1s, greet: { node: greeter-0, target: 1 } }
  - { at: 3s, greet: { node: greeter-0, target: 2 } }
  - { at: 5s, greet: { node: greeter-0, target: 1 } }
faults:
  - { at: 1.05s, pause: greeter-1 }
  - { at: 2s, resume: greeter-1 }
  - { at: 3.05s, isolate: greeter-2 }
  - { at: 5.07s, crash: greeter-0 }
expect: [ all are up: eventually by 1s ]`,
  'a contract violation': QUIET.replace('1h', '1s, breaksAtBeat: 1'),
};

test('each thing that happens has an entry, and the important ones a marker', async () => {
  const lines = Object.entries(RUNS).flatMap(([name, text]) => {
    const { log } = playerOf(text, 10e6);
    const entries = log.entries.map((entry) => {
      const { event, kind, process, peer, bad, rating, operation } = entry;
      const parts = [
        `${event} ${kind}${process < 0 ? '' : ` at ${process}`}${peer < 0 ? '' : ` from ${peer}`}: ${texts.entry(entry)}`,
        operation !== null && `request ${operation}`,
        rating,
        bad && 'bad',
      ];
      return parts.filter(Boolean).join(' | ');
    });
    const markers = log.markers.all().map((marker) => `marker ${marker.event}: ${texts.marker(marker)}`);
    return [`# ${name}`, ...entries, ...markers, ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('testdata/event-log.txt');
});

test('an entry has its cause, the time at which it was sent, and the state before it', () => {
  const [accepted, request] = playerOf(GREETINGS, 1_060_000).log.entries.slice(-2);
  expect(request).toMatchObject({ cause: accepted.sequence, bornUs: 1_040_000, step: { before: { starts: 1 } } });
  expect(accepted.step).toBeNull();
});

test.each(['always', 'violated'])('a property that is expected as %s has just broken only in its event', (expected) => {
  const text = `${GREETINGS}expect: [ all are up: ${expected} ]`;
  expect([2, 3, 4].map((seconds) => playerOf(text, seconds * 1e6).log.justViolated?.event)).toEqual([
    undefined,
    14,
    undefined,
  ]);
});

describe('a log', () => {
  function logOf(...facts: readonly Fact[]): EventLog {
    const log = new EventLog(plan);
    for (const fact of facts) log.read(fact);
    return log;
  }
  const event = (parts: Partial<ObservedEvent>): Fact => ({ what: 'event', event: eventWith(parts) });
  const input = (process: number): Fact => ({ what: 'input', process, input: { kind: 'leave' } as never });
  const note: Fact = { what: 'effect', process: 1, effect: { kind: 'note', value: { kind: 'hi' } } as never };
  const fault = { what: 'fault', label: 'crash', changed: 1 } as Fact;

  it.each([
    ['saved', 'has saved', 'note', 'has saved'],
    ['retransmit', null, 'network', 'retransmit'],
    ['churn', null, 'schedule', 'churn'],
  ])('has the event %s, which says "%s", as %s: %s', (kind, says, entryKind, text) => {
    const [entry] = logOf(event({ kind, says })).entries;
    expect(entry.kind).toEqual(entryKind);
    expect(texts.entry(entry)).toEqual(text);
  });

  it.each<[string, readonly Fact[], string]>([
    ['the input of its process', [event({ kind: 'held', process: 1 }), input(1)], 'leave'],
    ['the input of another one', [event({ kind: 'held', process: 0 }), input(1)], 'network leave'],
    ['two inputs', [event({}), input(1), input(1)], 'leave leave'],
    ['a note before an input', [event({}), note, input(1)], 'schedule note leave'],
    ['a fault', [event({}), fault, fault], 'fault fault'],
    ['a fault after a start', [event({ kind: 'start' }), fault], 'start fault'],
  ])('replaces the entry of an event only by one that says more: %s', (_, facts, kinds) => {
    expect(
      logOf(...facts)
        .entries.map(({ kind }) => kind)
        .join(' '),
    ).toBe(kinds);
  });

  it('has an entry for a change by hand, which belongs to no event', () => {
    expect(logOf(fault).entries).toEqual([entryWith({ kind: 'fault', detail: 'crash', bad: true })]);
  });

  it('forgets its event when the run moves or the log is muted', () => {
    const end = { event: 9, injections: 0 };
    const moves = [
      (log: EventLog) => log.moveTo(end, end),
      (log: EventLog) => [true, false].map((muted) => log.mute(muted)),
    ];
    for (const move of moves) {
      const log = logOf(event({}));
      move(log);
      log.read(fault);
      expect(log.entries.at(-1)).toMatchObject({ kind: 'fault', sequence: -1, cause: -1, operation: null });
    }
  });

  it('has an operation without a verdict as aborted', () => {
    const record = recordWith({});
    const log = logOf({ what: 'ended', record });
    expect(log.entries).toMatchObject([{ detail: 'aborted', rating: null, bad: false }]);
    expect(log.markers.all().map((marker) => texts.marker(marker))).toEqual([
      'greeter-0: greet 1 → no result (aborted)',
    ]);
  });

  it('has a contract violation of no process', () => {
    const violation = { rule: 'a rule', process: null, message: 'it broke', timeUs: 0, stack: [] } as never;
    expect(logOf({ what: 'breakdown', violation }).entries).toMatchObject([
      { process: -1, bad: true, rating: 'wrong' },
    ]);
  });

  it('forgets the oldest entries of a long run, and knows from where it is complete', () => {
    const log = logOf(...times(50_000, (index) => event({ number: index + 1 })));
    const first = log.entries[0].event;
    expect(log.entries.length).toBeLessThan(20_000);
    expect(log.entries.length).toBe(50_000 - first + 1);
    expect(log.coversFrom(first)).toBe(false);
    expect(log.coversFrom(first + 1)).toBe(true);
  });

  it.each([
    ['back', 8, 13, 9, [3, 8]],
    ['to where it is', 13, 13, 15, [3, 13]],
    ['to another timeline', 9, 8, 0, [9, 13]],
  ])('keeps what is still the past when the run goes %s', (_, to, shared, length, covered) => {
    const { log } = playerOf(GREETINGS, 2.5e6);
    log.moveTo({ event: to, injections: 0 }, { event: shared, injections: 0 });
    expect(log.entries.length).toEqual(length);
    expect(log.coversFrom(covered[0])).toBe(true);
    expect(log.coversFrom(8)).toEqual(length > 0);
  });

  it.each([
    [8, true],
    [7, false],
  ])('that began again at event 8 is empty at event %i', (to, isSameStart) => {
    const player = playerOf(GREETINGS, 1.5e6);
    player.log.mute(true);
    player.log.mute(false);
    player.forward(2.5e6);
    player.log.moveTo({ event: to, injections: 0 }, player.position);
    expect(player.log.entries).toEqual([]);
    expect(player.log.coversFrom(to)).toBe(true);
    expect(player.log.coversFrom(7)).toEqual(!isSameStart);
  });

  it('has a marker for a property that is false at first, but none for one that holds', () => {
    const log = new EventLog(plan);
    for (const holds of [true, false]) log.read({ what: 'property', name: `p ${holds}`, holds, message: null });
    expect(log.markers.all()).toMatchObject([{ kind: 'violated', label: 'p false', event: 0, injections: 0 }]);
    expect(log.entries.map(({ detail }) => detail)).toEqual(['"p true" holds', '"p false" does not hold yet']);
  });

  it('that has forgotten a part of an event keeps nothing of it when the run goes there', () => {
    const log = new EventLog(plan);
    const event = { what: 'event', event: { number: 5, timeUs: 1, kind: 'timer', subject: null } } as Fact;
    for (let count = 0; count < 20_000; count++) log.read(event);
    const here = { event: 5, injections: 0 };
    log.moveTo(here, here);
    expect(log.entries.length).toBe(0);
    expect(log.coversFrom(5)).toBe(true);
  });

  it('loses even its only entry when the run goes back before it', () => {
    const log = new EventLog(plan);
    log.read({ what: 'event', event: { number: 5, timeUs: 1, kind: 'timer', subject: null } } as Fact);
    log.moveTo({ event: 4, injections: 0 }, { event: 5, injections: 0 });
    expect(log.entries).toEqual([]);
  });

  it('tells what happens in the first microsecond', () => {
    const { view } = open(`${QUIET}faults: [ { at: 1us, crash: greeter-0 } ]`).goTo(1);
    expect(view.sentence).toContain('greeter-0 crashed just now.');
  });
});

test('each step of an explanation has an entry', () => {
  const event = eventWith({ process: 2 });
  const usual = { event: 9, timeUs: 500, sequence: 20, cause: 10, bornUs: 400, operation: 3 };
  const message = { kind: 'hello' };
  const entries = [
    createEntry(
      { what: 'input', process: 1, input: { kind: 'datagram', from: 0, message, group: null } as never },
      event,
    ),
    createEntry({ what: 'drop', drop: { reason: 'cut', from: 0, to: 1, message } as never }, event),
    createEntry({ what: 'fault', label: 'crash' } as Fact, event),
    createEntry({ what: 'event', event }, event),
    createEntry({ what: 'event', event }, { ...event, says: 'has saved' }),
  ];
  const expected: readonly Partial<LogEntry>[] = [
    { kind: 'message', process: 1, peer: 0, subject: message },
    { kind: 'loss', process: 1, peer: 0, subject: message, detail: 'cut', bad: true, cause: 20, bornUs: 500 },
    { kind: 'fault', detail: 'crash', bad: true },
    { kind: 'start', process: 2, detail: 'starts' },
    { kind: 'start', process: 2, detail: 'has saved' },
  ];
  expect(entries).toEqual(expected.map((parts) => entryWith({ ...usual, ...parts })));
});

describe.each([
  ['a fault', GREETINGS, 3.5],
  ['a restart', GREETINGS, 5.5],
  ['an event of the network', GREETINGS, 4.03],
  ['an answer', GREETINGS, 4.5],
  ['churn', `${QUIET}churn: { crashes: 5/s }`, 9],
])('after %s, the log of the trunk has nothing of a change', (_, text, seconds) => {
  it.each<[string, Action]>([
    ['that was undone', { kind: 'join', arguments: {}, count: 0 }],
    ['on a branch', { kind: 'join', arguments: {}, count: 1 }],
  ])('%s', (_, action) => {
    const player = playerOf(text, seconds * 1e6);
    const before = [...player.log.entries];
    player.inject(action, 'a change', {});
    player.switchTo(TRUNK);
    player.finishSeek();
    expect(player.log.entries).toEqual(before);
  });
});
