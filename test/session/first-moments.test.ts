/** What holds at the very beginning, and exactly at a limit. `support/open.ts` lists the events of the run. */
import { describe, expect, it, test } from 'vitest';
import { Driver, type Pace } from '../../session/playback/driver.ts';
import { EventLog } from '../../session/playback/event-log.ts';
import { type EventMarker, earliest, isWrong, latest } from '../../session/playback/event-markers.ts';
import { findFirstFailure, findFirstViolation } from '../../session/playback/first-failure.ts';
import { nextSpeed, parseSpeed } from '../../session/playback/speed.ts';
import { TRUNK } from '../../session/playback/timeline.ts';
import { downsample, sparkline } from '../../session/view/sparkline.ts';
import type { Fact } from '../../sim/steps/recorder.ts';
import { TestClock } from '../support/ui/clock.ts';
import { BEATS, crashOf, GREETINGS, loaded, open, playerOf, QUIET } from './support/open.ts';
import { recordWith } from './support/parts.ts';

describe('a driver that plays from its beginning', () => {
  function playing(text: string, speed: Pace['speed'], direction: 1 | -1 = 1, untilUs?: number) {
    const player = playerOf(text, untilUs);
    const clock = new TestClock();
    const logs: number[] = [];
    const told: string[] = [];
    clock.pass(5_000);
    const driver = new Driver({
      player,
      clock,
      pace: { playing: true, direction, speed },
      draw: () => logs.push(player.log.entries.length),
      report: ({ kind }) => told.push(kind),
      fail: (error) => told.push(String(error)),
    });
    return { player, clock, driver, logs, told };
  }

  it('counts the time from there', () => {
    const { player, clock, driver } = playing(GREETINGS, { kind: 'time', factor: 1 });
    clock.pass(100);
    driver.wake();
    clock.pass(0);
    expect(Math.round(player.simulation.nowUs / 1_000)).toBe(100);
  });

  it('lags only after four slices that were too short', () => {
    const { clock, driver } = playing(BEATS, { kind: 'time', factor: 1e6 });
    clock.costMs = 2;
    const lags = [1, 2, 3, 4].map(() => {
      driver.elapse(9, () => true);
      return driver.isLagging;
    });
    expect(lags).toEqual([false, false, false, true]);
  });

  it('has entries in the log for each frame at full speed', () => {
    const { clock, driver, logs } = playing(BEATS, { kind: 'max' });
    clock.costMs = 10;
    driver.wake();
    clock.pass(0);
    expect(logs).toEqual([250]);
  });

  it('backwards at full speed executes nothing more for a pause', () => {
    const { player, driver } = playing(GREETINGS, { kind: 'max' }, -1, 2.5e6);
    player.log.mute(true);
    driver.setPace({ ...driver.pace, playing: false });
    expect([player.position.event, player.log.isMuted]).toEqual([13, false]);
  });

  it('backwards does not stop at the first microsecond, nor at a later event of time 0', () => {
    const greeted = `${QUIET}script: [ { at: 0s, greet: { node: greeter-0, target: 1 } } ]`;
    const told = [playing(QUIET, { kind: 'max' }, -1, 1), playing(greeted, { kind: 'max' }, -1, 0)].map((each) => {
      each.driver.elapse(0, () => false);
      return each.told;
    });
    expect(told).toEqual([[], []]);
  });

  it('goes on with a search after a slice in which it found nothing', () => {
    const { player, driver, told } = playing(BEATS, { kind: 'max' });
    driver.seekMarker(1, 'faults', []);
    driver.elapse(0, () => true);
    expect([player.position.event, driver.isSearching, told]).toEqual([259, true, []]);
  });
});

describe('the first break of a property', () => {
  const turn = async () => {};
  const timeOf = async (text: string, property: string) =>
    (await findFirstViolation(playerOf(text), property, turn))?.timeUs;
  const HEARD = 'greeter-0 has heard a beat';

  it('is at the start if it never becomes true', async () => {
    expect(await timeOf(`${QUIET}expect: [ ${HEARD}: sometimes ]`, HEARD)).toBe(0);
  });

  it('is where it became false again, however late that is', async () => {
    const text = `${BEATS.replace('1000s', '850s')}faults: [ { at: 840s, crash: greeter-0 }, { at: 841.5s, restart: greeter-0 } ]
expect: [ ${HEARD}: sometimes ]`;
    const player = playerOf(text);
    player.log.mute(true);
    expect((await findFirstViolation(player, HEARD, turn))?.timeUs).toBe(841_500_000);
  });

  it('may be in the first microsecond', async () => {
    const text = `${QUIET}faults: [ { at: 1us, crash: greeter-0 }, { at: 1s, restart: greeter-0 }, { at: 2s, crash: greeter-0 } ]
expect: [ all are up: sometimes ]`;
    expect(await timeOf(text, 'all are up')).toBe(1);
  });

  it('leaves a turn to other work', async () => {
    let turns = 0;
    await findFirstFailure(playerOf(QUIET), async () => void turns++);
    expect(turns).toBe(1);
  });
});

describe('a log', () => {
  const { plan } = loaded(QUIET);

  it('has a marker for a property that is false at first, but none for one that holds', () => {
    const log = new EventLog(plan);
    for (const holds of [true, false]) log.read({ what: 'property', name: `p ${holds}`, holds, message: null });
    expect(log.markers.all()).toMatchObject([{ kind: 'violated', label: 'p false', event: 0, injections: 0 }]);
    expect(log.entries.map(({ detail }) => detail)).toEqual(['p true holds', 'p false is not true yet']);
  });

  it('that has forgotten a part of an event keeps nothing of it when the run goes there', () => {
    const log = new EventLog(plan);
    const event = { what: 'event', event: { number: 5, timeUs: 1, kind: 'timer', subject: null } } as Fact;
    for (let count = 0; count <= 8_000; count++) log.read(event);
    const here = { event: 5, injections: 0 };
    log.moveTo(here, here);
    expect([log.entries.length, log.coversFrom(5)]).toEqual([0, true]);
  });

  it('loses even its only entry when the run goes back before it', () => {
    const log = new EventLog(plan);
    log.read({ what: 'event', event: { number: 5, timeUs: 1, kind: 'timer', subject: null } } as Fact);
    log.moveTo({ event: 4, injections: 0 }, { event: 5, injections: 0 });
    expect(log.entries).toEqual([]);
  });

  it('tells what happens in the first microsecond', () => {
    const { view } = open(`${QUIET}faults: [ { at: 1us, crash: greeter-0 } ]`).goTo(1);
    expect(view.sentence).toBe('crash greeter-0');
  });
});

describe('markers', () => {
  const at = (event: number, parts: object = {}) => ({ event, injections: 0, timeUs: 0, ...parts }) as EventMarker;

  it('of neighbouring events have an order', () => {
    expect([earliest(at(2), at(1)), latest(at(2), at(1)), latest(at(1), null)]).toEqual([at(1), at(2), at(1)]);
  });

  it.each([
    ['aborted', false],
    ['in vain', true],
  ])('of an answer that is %s are wrong: %s', (verdict, expected) => {
    const record = recordWith({ judgement: { verdict } });
    expect(isWrong(at(1, { kind: 'ended', good: false, record }))).toBe(expected);
  });
});

test('what was seen of another line has no time', () => {
  const player = playerOf(GREETINGS, 2.5e6);
  player.inject(crashOf('greeter-0'), 'crash', {});
  expect([player.furthestPosition(TRUNK), player.furthestPosition(player.timeline)]).toEqual([
    { event: 13, injections: 0, us: 0 },
    { event: 13, injections: 1, us: 2_080_000 },
  ]);
});

test('a speed may be less than one, and one outside the table finds its neighbours', () => {
  expect(parseSpeed('0.5/s')).toEqual({ kind: 'events', perSecond: 0.5 });
  expect([nextSpeed({ kind: 'events', perSecond: 6e8 }, 1), nextSpeed({ kind: 'time', factor: 2 }, -1)]).toEqual([
    { kind: 'time', factor: 0.01 },
    { kind: 'time', factor: 1 },
  ]);
});

test('bars are scaled from the least value', () => {
  expect([sparkline([10, 14, 18], 3), sparkline([1, 1], 2), sparkline([-1, -1], 2)]).toEqual(['▁▅█', '▄▄', '▄▄']);
  expect(downsample([2, 4, 9], 1)).toEqual([5]);
});
