/** The log of a run: an entry for each thing that happens, its text, and what the log forgets. */
import { describe, expect, it, test } from 'vitest';
import { createEntry, EventLog, isLostInTransit, type LogEntry } from '../../session/playback/event-log.ts';
import { type EventMarker, EventMarkers, earliest, latest } from '../../session/playback/event-markers.ts';
import { filterText, isFiltering, lastMatching, NO_FILTER, parseFilter } from '../../session/view/log-filter.ts';
import { busiestProcesses, chooseLanes, latestRows, senderRows } from '../../session/view/space-time.ts';
import { Texts } from '../../session/view/texts.ts';
import type { ObservedEvent } from '../../sim/index.ts';
import type { Fact } from '../../sim/steps/recorder.ts';
import { inLine } from '../support/lines-of.ts';
import { loadText } from '../support/load-text.ts';
import { GREETINGS, playerOf, QUIET } from './support/open.ts';
import { entryWith, recordWith, times } from './support/parts.ts';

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
  'a flaw that is expected, and a property that is not true yet': `${QUIET.replace('1h', '9s')}faults: [ { at: 1s, leave: greeter-1 } ]
expect: [ all are up: violated, greeter-0 has heard a beat: eventually by 10s ]`,
  'a property that must never hold': `${QUIET.replace('1h', '9s')}expect: [ greeter-0 has heard a beat: never ]`,
  'a pause, a cut, and a question whose process ends': `${QUIET}script:
  - { at: 1s, greet: { node: greeter-0, target: 1 } }
  - { at: 3s, greet: { node: greeter-0, target: 2 } }
  - { at: 5s, greet: { node: greeter-0, target: 1 } }
faults:
  - { at: 1.05s, pause: greeter-1 }
  - { at: 2s, resume: greeter-1 }
  - { at: 3.05s, isolate: greeter-2 }
  - { at: 5.07s, crash: greeter-0 }
expect: [ all are up: eventually by 1s ]`,
  'a broken rule': QUIET.replace('1h', '1s, breaksAtBeat: 1'),
};

test('each thing that happens has an entry, and the important ones a marker', async () => {
  const lines = Object.entries(RUNS).flatMap(([name, text]) => {
    const { log } = playerOf(text, 10e6);
    const entries = log.entries.map((entry) => {
      const { event, timeUs, kind, process, peer, bad, rating, sequence, cause, bornUs, operation, step } = entry;
      const more = inLine({
        process,
        peer,
        bad,
        mark: rating,
        sequence,
        cause,
        bornUs,
        operation,
        step: step !== null,
      });
      return `${event} at ${timeUs} ${kind}: ${texts.entry(entry)} ${more}`;
    });
    const markers = log.markers.all().map((marker) => `marker ${marker.event}: ${texts.marker(marker)}`);
    return [`# ${name}`, ...entries, ...markers, ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('event-log.txt');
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
    expect([entry.kind, texts.entry(entry)]).toEqual([entryKind, text]);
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
    expect(log.markers.all().map((marker) => texts.marker(marker))).toEqual(['greeter-0: greet 1 is aborted']);
  });

  it('has a broken rule of no process', () => {
    const breakdown = { rule: 'a rule', process: null, message: 'it broke', timeUs: 0, stack: [] } as never;
    expect(logOf({ what: 'breakdown', breakdown }).entries).toMatchObject([
      { process: -1, bad: true, rating: 'wrong' },
    ]);
  });

  it('keeps the last 4000 entries when it has more than 8000', () => {
    const log = logOf(...times(8_000, (index) => event({ number: index + 1 })));
    expect([log.entries.length, log.coversFrom(0)]).toEqual([8_000, true]);
    log.read(event({ number: 8_001 }));
    expect([log.entries.length, log.coversFrom(4_002), log.coversFrom(4_003)]).toEqual([4_000, false, true]);
  });

  it.each([
    ['back', 8, 13, 9, [3, 8]],
    ['to where it is', 13, 13, 15, [3, 13]],
    ['to another line', 9, 8, 0, [9, 13]],
  ])('keeps what is still the past when the run goes %s', (_, to, shared, length, covered) => {
    const { log } = playerOf(GREETINGS, 2.5e6);
    log.moveTo({ event: to, injections: 0 }, { event: shared, injections: 0 });
    expect([log.entries.length, log.coversFrom(covered[0]), log.coversFrom(8)]).toEqual([length, true, length > 0]);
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
    expect([player.log.entries, player.log.coversFrom(to), player.log.coversFrom(7)]).toEqual([[], true, !isSameStart]);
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

test('texts have a name for any address, and words for any loss', () => {
  expect([-1, 0, 2, 3].map((address) => texts.name(address))).toEqual(['', 'greeter-0', 'greeter-2', '#3']);
  expect([texts.message(null), texts.timer(undefined)]).toEqual(['', '']);
  const losses = ['lost', 'cut', 'removed', 'dead', 'eaten'].map((detail) =>
    entryWith({ kind: 'loss', subject: { kind: 'beat' }, detail }),
  );
  expect(losses.map((entry) => [texts.entry(entry), isLostInTransit(entry)])).toEqual([
    ['beat, lost on the way', true],
    ['beat, cut off', true],
    ['beat, dropped by hand', true],
    ['beat, the receiver is down', false],
    ['beat, eaten', false],
  ]);
});

describe('a filter', () => {
  it('keeps a name with a space together', () => {
    const filter = { nodes: ['main server', 'b'], kinds: ['loss', 'fault'], words: ['x', 'y'] } as const;
    expect(filterText(filter)).toBe('node:"main server",b kind:loss,fault x y');
    expect(parseFilter(filterText(filter))).toEqual(filter);
  });

  it('filters if it has any part', () => {
    const filters = ['', 'node:a', 'kind:loss', 'a', 'node:a kind:loss', 'kind:loss a'].map(parseFilter);
    expect(filters.map((filter) => 'nodes' in filter && isFiltering(filter))).toEqual([
      false,
      true,
      true,
      true,
      true,
      true,
    ]);
  });

  it('looks at the first entry too', () => {
    const entries = times(3, (event) => entryWith({ event }));
    for (const filter of [NO_FILTER, { ...NO_FILTER, words: ['message'] }]) {
      const found = [0, 2, 3, 4].map((count) => lastMatching(filter, entries, texts, count).map(({ event }) => event));
      expect(found).toEqual([[], [1, 2], [0, 1, 2], [0, 1, 2]]);
    }
  });
});

describe('a space-time diagram', () => {
  const row = (process: number, peer = -1, parts: Partial<LogEntry> = {}) => entryWith({ process, peer, ...parts });

  it('looks at four entries for each row', () => {
    const rows = (hidden: number) =>
      latestRows(NO_FILTER, { entries: [row(0), ...times(hidden, () => row(-1))], texts } as never, 2);
    expect([rows(7).length, rows(8).length]).toEqual([1, 0]);
  });

  it('has lanes for the partners of a chosen process before the latest others', () => {
    const rows = [row(1, 5), row(5, 2), row(0), row(3, 4)];
    expect([2, 3, 4, 9].map((most) => chooseLanes(rows, [5], most))).toEqual([
      [2, 5],
      [1, 2, 5],
      [1, 2, 3, 5],
      [0, 1, 2, 3, 4, 5],
    ]);
    expect(busiestProcesses([row(1, 5), row(2, 5), row(2), row(0)], [5, 0, 1, 2], 2)).toEqual([2, 5]);
  });

  it('draws a message from the first row of the event that sent it', () => {
    const rowOf = senderRows([-1, 0, 0, 4].map((sequence, timeUs) => row(0, -1, { sequence, timeUs })));
    expect([0, 4, -1].map((cause) => rowOf({ cause, bornUs: 2 }))).toEqual([1, 3, 2.4]);
  });
});

describe('markers', () => {
  const at = (event: number, parts: object = {}) =>
    ({ event, injections: 0, timeUs: event, kind: 'fault', label: 'f', changed: 1, ...parts }) as EventMarker;

  it('keep the last 4096 when they are more than twice as many', () => {
    const markers = new EventMarkers();
    for (let event = 0; event < 8_192; event++) markers.add(at(event));
    expect(markers.chapters).toHaveLength(8_192);
    markers.add(at(8_192));
    expect(markers.chapters[0].event).toBe(4_096);
  });

  it('of faults are only those that changed something', () => {
    const markers = new EventMarkers();
    for (const changed of [0, 1]) markers.add(at(changed, { changed }));
    expect([markers.after(-1, 'faults')?.event, markers.after(-1, 'chapters')?.event]).toEqual([1, 0]);
  });

  it('of a branch take no second marker for the past', () => {
    const copy = new EventMarkers().upTo({ event: 5, injections: 0 });
    copy.setComplete({ event: 2, injections: 0 });
    for (const event of [5, 6]) copy.add(at(event));
    expect(copy.all()).toEqual([at(6)]);
    expect(copy.meaningAt(6, 'f')).toBe('allowed');
  });

  it('of the same moment keep their order', () => {
    const [a, b, c] = [at(1, { label: 'a' }), at(1, { label: 'b' }), at(2)];
    expect([earliest(a, b), earliest(c, a), earliest(null, b), earliest(undefined, undefined)]).toEqual([
      a,
      a,
      b,
      null,
    ]);
    expect([latest(a, b), latest(a, c), latest(null, b), latest(undefined, undefined)]).toEqual([a, c, b, null]);
  });
});
