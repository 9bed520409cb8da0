import { describe, expect, test } from 'vitest';
import { Engine } from '../../../sim/engine/engine.ts';
import { DATAGRAM, TIMEOUT, TIMER } from '../../../sim/engine/event-kind.ts';
import { ScheduledEvent } from '../../../sim/engine/event-queue.ts';
import { checkTimeAdvances } from '../../../sim/engine/livelock.ts';
import { does, planFor } from '../../support/engine/scripted-runs.ts';

test('the events and timers of the first instant are counted from nothing', () => {
  const engine = new Engine(planFor({ actions: [does(0, 0), does(0, 1)] }), {});
  const counts = () => [engine.eventsAtThisInstant, engine.timersAtThisInstant];
  engine.begin();
  expect(counts()).toEqual([0, 0]);
  engine.advance(0, Infinity);
  expect(counts()).toEqual([2, 0]);
});

const eventAt = (timeUs: number, sequence: number, bornUs = 0, kind = TIMER) =>
  new ScheduledEvent(timeUs, sequence, kind, 0, 1, 0, { kind: 'ping' }, -1, bornUs);

describe('time stands still', () => {
  const timerText = 'the timer ping of p0 fires forever at one time: it is always set again without a delay';

  function outcomeOf(nodes: number, events: number, timers: number, event: ScheduledEvent): string {
    const engine = new Engine(planFor({ nodes }), {});
    Object.assign(engine, { eventsAtThisInstant: events, timersAtThisInstant: timers });
    try {
      checkTimeAdvances(event, engine);
      return `${engine.eventsAtThisInstant} events, ${engine.timersAtThisInstant} timers`;
    } catch (error) {
      return (error as Error).message;
    }
  }

  test.each([
    [2, 0, 7, '1 events, 1 timers'],
    [2, 100_000, 99_999, '100001 events, 100000 timers'],
    [2, 100_000, 100_000, timerText],
    [1_001, 200_000, 100_099, '200001 events, 100100 timers'],
    [1_001, 200_000, 100_100, timerText],
  ])('with %d processes, after %d events and %d timers, and one more timer: %s', (nodes, events, timers, text) => {
    expect(outcomeOf(nodes, events, timers, eventAt(5, 0, 5))).toBe(text);
  });

  test('not because of timers that were set earlier, or of other events', () => {
    expect(outcomeOf(2, 200_000, 100_000, eventAt(5, 0, 4))).toBe('200001 events, 100000 timers');
    expect(outcomeOf(2, 200_000, 100_001, eventAt(5, 0, 5, DATAGRAM))).toBe('200001 events, 100001 timers');
  });

  test.each([
    [2, 1_000_000],
    [300, 1_800_000],
    [1_001, 20_000_000],
  ])('with %d processes after %d events', (nodes, most) => {
    const text = `there are more than ${most} events at one time`;
    expect(outcomeOf(nodes, most - 1, 0, eventAt(5, 0, 5, DATAGRAM))).toBe(`${most} events, 0 timers`);
    expect(outcomeOf(nodes, most, 0, eventAt(5, 0, 5, DATAGRAM))).toBe(`${text}: p1 and p0 keep sending ping`);
    expect(outcomeOf(nodes, most, 0, eventAt(5, 0, 5, TIMEOUT))).toBe(text);
  });
});
