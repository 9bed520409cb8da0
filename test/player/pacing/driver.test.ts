/** The loop that plays a run: its pace, its frames, its slices of work, and its end. */

import { describe, expect, it } from 'vitest';
import { Driver } from '../../../player/pacing/driver.ts';
import type { Pace, Speed } from '../../../player/pacing/speed.ts';
import type { EventMarker } from '../../../player/timeline/event-markers.ts';
import { isLong } from '../../support/long.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { BEATS, crashOf, GREETINGS, pacerOf, playerOf, QUIET } from '../open.ts';
import { straightFingerprint } from '../straight.ts';
import { countEvents } from '../work.ts';

const REAL_TIME: Speed = { kind: 'time', factor: 1 };
const MAX: Speed = { kind: 'max' };
const forward = (speed: Speed): Pace => ({ playing: true, direction: 1, speed });
const back = (speed: Speed): Pace => ({ playing: true, direction: -1, speed });
const [never, atOnce] = [() => false, () => true];

function driving(text: string, pace: Pace = { playing: false, direction: 1, speed: REAL_TIME }, untilUs?: number) {
  const player = playerOf(text, untilUs);
  const clock = new TestClock();
  const frames: number[] = [];
  const logged: number[] = [];
  const told: string[] = [];
  const driver = new Driver({
    pacer: pacerOf(player, clock),
    player,
    clock,
    pace,
    draw() {
      frames.push(Math.floor(clock.now()));
      logged.push(player.log.entries.length);
    },
    report: (report) =>
      told.push(report.kind === 'found' ? `found ${report.marker.event}` : Object.values(report).join(' ')),
    fail: (error) => told.push(String(error)),
  });
  return { player, simulation: player.simulation, clock, driver, frames, logged, told };
}

describe('the pace', () => {
  it('keeps parts of an event for the next slice, until the pace changes', () => {
    const pace = forward({ kind: 'events', perSecond: 4 });
    const { driver, simulation } = driving(BEATS, pace);
    const after = (ms: number) => {
      driver.elapse(ms, never);
      return simulation.events - 3;
    };
    expect([125, 125, 375, 125, 125].map(after)).toEqual([0, 1, 2, 3, 3]);
    driver.setPace(pace);
    expect([125, 125].map(after)).toEqual([3, 4]);
  });

  it.each<[Speed, number]>([
    [{ kind: 'time', factor: 2 }, 6_000_000],
    [MAX, 6_750_000],
    [{ kind: 'events', perSecond: 1 }, 7_000_000],
    [{ kind: 'events', perSecond: 4 }, 6_040_000],
  ])('of %j goes back from 7 s to %i us in half a second', (speed, us) => {
    const { driver, simulation } = driving(GREETINGS, back(speed), 7e6);
    driver.elapse(500, never);
    expect(simulation.nowUs).toBe(us);
  });

  it('in real time plays two seconds of the run in two seconds', () => {
    const { driver, clock, simulation } = driving(GREETINGS);
    driver.setPace(forward(REAL_TIME));
    clock.pass(2_000);
    expect(simulation.nowUs).toBeGreaterThan(1_900_000);
    expect(simulation.nowUs).toBeLessThanOrEqual(2_000_000);
  });

  it('backwards does not stop at the end, nor before the time 0', () => {
    const { driver, simulation, told } = driving(GREETINGS, back(REAL_TIME), 10e6);
    const after = (ms: number) => {
      driver.elapse(ms, never);
      return `${simulation.nowUs} ${told}`;
    };
    expect([0, 9_500, 100, 1_000, 0].map(after)).toEqual([
      '10000000 ',
      '500000 ',
      '400000 ',
      '0 ',
      '0 stopped beginning',
    ]);
  });

  it('does not count the time of a pause, and at most 200 ms of a suspended process', () => {
    const { driver, clock, simulation } = driving(GREETINGS);
    clock.pass(5_000);
    driver.setPace(forward(REAL_TIME));
    clock.pass(1);
    const first = simulation.nowUs;
    expect(first).toBeLessThan(100);
    clock.costMs = 60_000;
    clock.now();
    clock.costMs = 0;
    clock.pass(0);
    expect(simulation.nowUs - first).toBe(200_000);
  });

  it('loses no time when the speed changes', () => {
    const { driver, clock, simulation } = driving(GREETINGS);
    driver.setPace(forward(REAL_TIME));
    clock.pass(50);
    driver.setPace(forward(REAL_TIME));
    clock.pass(1);
    expect(Math.round(simulation.nowUs / 1000)).toBe(50);
  });

  it('lags after four slices that were too short, and recovers one by one', () => {
    const pace = forward({ kind: 'time', factor: 1e6 });
    const { driver, clock } = driving(BEATS, pace);
    clock.costMs = 2;
    const lagsAfter = (ms: number) => {
      driver.elapse(ms, atOnce);
      return driver.isLagging ? 'L' : '.';
    };
    expect([0, 0, 9, 9, 9, 9, 9, 0, 0, 9].map(lagsAfter).join('')).toBe('.....LLL.L');
    driver.setPace(pace);
    expect([9, 9, 9, 9].map(lagsAfter).join('')).toBe('...L');
  });
});

describe('a slice of work', () => {
  function chunks(tookMs: number, count: number): readonly number[] {
    const { driver, clock, simulation } = driving(BEATS, forward(MAX));
    clock.costMs = tookMs;
    return Array.from({ length: count }, () => {
      const before = simulation.events;
      driver.elapse(0, atOnce);
      return simulation.events - before;
    });
  }

  it('grows on a fast host, and shrinks on a slow one, but not to nothing', () => {
    const [fast, slow] = [chunks(0.1, 3), chunks(20, 12)];
    expect(fast[2]).toBeGreaterThan(fast[0]);
    expect(slow[11]).toBeLessThan(slow[0]);
    expect(slow[11]).toBeGreaterThan(0);
  });

  it('at full speed logs nothing, but the log has entries at a pause and at the end', () => {
    const { driver, player } = driving(BEATS.replace('1000s', '200s'), forward(MAX));
    driver.elapse(0, atOnce);
    driver.setPace(forward(MAX));
    expect(player.log.isMuted).toBe(true);
    driver.setPace({ ...forward(MAX), playing: false });
    expect(player.log.entries.at(-1)?.event).toBe(player.position.event);
    driver.setPace(forward(MAX));
    driver.elapse(0, never);
    expect(driver.pace.playing).toBe(false);
    expect(player.log.entries.at(-1)?.timeUs).toBe(200e6);
  });

  it('at full speed leaves a checkpoint at a pause, so that a step back is cheap', () => {
    const { driver, clock, player } = driving(BEATS.replace('1000s', '10h'), forward(MAX));
    while (player.position.event < 10_000) driver.elapse(0, atOnce);
    driver.setPace({ ...forward(MAX), playing: false });
    const { event } = player.position;
    const work = countEvents(player);
    driver.step(-1);
    clock.pass(100);
    expect(player.position.event).toBe(event - 1);
    expect(work.events).toBeLessThan(1_000);
  });

  it('of a long seek ends in time for the next action', () => {
    const { driver, clock, player } = driving(BEATS);
    clock.costMs = 3;
    driver.seekTime(1000e6);
    clock.pass(30);
    expect(player.isSeeking).toBe(true);
    driver.halt();
    expect(player.isAtEnd).toBe(false);
  });

  it('that was not logged is executed again for a pause at another speed', () => {
    const { driver, player } = driving(BEATS, forward(MAX));
    driver.elapse(0, atOnce);
    const { event } = player.position;
    driver.setPace(forward(REAL_TIME));
    driver.setPace({ ...forward(REAL_TIME), playing: false });
    expect(player.position.event).toBe(event);
    expect(player.log.entries.at(-1)?.event).toBe(event);
  });

  it('at a lower speed after full speed is logged again', () => {
    const { driver, player } = driving(BEATS, forward(MAX));
    driver.elapse(0, atOnce);
    driver.setPace(forward(REAL_TIME));
    driver.elapse(2_000, never);
    expect(player.log.entries.at(-1)?.event).toBe(player.position.event);
  });
});

describe.runIf(isLong)('a long seek', () => {
  /** 12 events in each second, and no marker before the crash. */
  const LONG = `${BEATS.replace('1000s', '4000s')}faults: [ { at: 3000s, crash: greeter-2 } ]\n`;
  const SEEKS: readonly [string, (driver: Driver) => void][] = [
    ['to a time', (driver) => driver.seekTime(3000.5e6)],
    ['to the end', (driver) => driver.seekTime(Infinity)],
    ['to a marker', (driver) => driver.seekMarker(1, 'faults', [])],
    ['for a marker that does not exist', (driver) => driver.seekMarker(1, 'wrong', [])],
  ];

  function seeking(start: (driver: Driver) => void) {
    const opened = driving(LONG);
    const logged = { events: 0 };
    opened.player.log.listen(() => logged.events++);
    // On a fast host, checkpoints are far apart.
    countEvents(opened.player, 1000);
    opened.clock.costMs = 2;
    start(opened.driver);
    return { ...opened, logged };
  }

  /** The last entries of a run that has logged all its events. */
  function playedEntries(event: number, count: number) {
    const player = playerOf(LONG);
    player.forward(Infinity, event - player.position.event);
    return player.log.entries.slice(-count);
  }

  it.each(SEEKS)('%s logs less than half of its events, but its last 4,000 entries', (_, start) => {
    const { driver, clock, player, logged } = seeking(start);
    clock.passUntil(() => !driver.isBusy);
    expect(logged.events).toBeLessThan(player.position.event / 2);
    expect(player.log.entries.slice(-4000)).toEqual(playedEntries(player.position.event, 4000));
  });

  it.each(SEEKS)('%s has the last events in the log if a step interrupts it', (_, start) => {
    const { driver, clock, player } = seeking(start);
    clock.passUntil(() => player.position.event > 20_000);
    driver.step(1);
    clock.passUntil(() => !driver.isBusy);
    expect(player.log.entries.slice(-400)).toEqual(playedEntries(player.position.event, 400));
  });

  it('on a branch repeats an injection among its last events', () => {
    const { driver, clock, player } = seeking((first) => first.seekTime(2000e6));
    clock.passUntil(() => !driver.isBusy);
    player.inject(crashOf('greeter-0'), 'crash greeter-0', {});
    for (const timeUs of [0, 2010e6]) {
      driver.seekTime(timeUs);
      clock.passUntil(() => !driver.isBusy);
    }
    expect(player.simulation.fingerprint).toBe(straightFingerprint(player));
    expect(player.log.entries.filter(({ kind }) => kind === 'fault')).toHaveLength(1);
  });

  it('draws fewer than five frames a second', () => {
    const { driver, clock, frames } = seeking((first) => first.seekTime(Infinity));
    clock.passUntil(() => !driver.isBusy);
    expect(clock.now()).toBeGreaterThan(1000);
    expect(frames.length).toBeLessThan(clock.now() / 200);
  });
});

describe('frames', () => {
  it('answer keys at once, but at most every 33 ms', () => {
    const { driver, clock, frames } = driving(GREETINGS);
    for (const ms of [10, 100, 100]) {
      driver.redraw();
      clock.pass(ms);
    }
    expect(frames).toEqual([0, 33, 110]);
    expect(clock.isIdle).toBe(true);
  });

  it('come every 66 ms while the run plays, and sooner for a key', () => {
    const { driver, clock, frames } = driving(GREETINGS);
    driver.setPace(forward(REAL_TIME));
    clock.pass(70);
    driver.redraw();
    clock.pass(100);
    expect(frames).toEqual([0, 66, 99, 165]);
  });

  it('follow an action at once at full speed too', () => {
    const { driver, clock, frames } = driving(BEATS.replace('1000s', '10h'));
    clock.costMs = 4;
    driver.setPace(forward(MAX));
    clock.pass(150);
    const [askedMs, before] = [clock.now(), frames.length];
    driver.redraw();
    clock.pass(80);
    expect(frames[before] - askedMs).toBeLessThan(80);
  });

  it('show the sum of quick steps', () => {
    const { driver, clock, simulation } = driving(GREETINGS, undefined, 10e6);
    for (const events of [-1, -1, -1, -1, 1]) driver.step(events);
    clock.pass(100);
    expect(simulation.events).toBe(21);
  });

  it.each<[string, (driver: Driver) => void, number]>([
    ['a step', (driver) => driver.step(2), 5],
    ['a step before the start', (driver) => driver.step(-2), 3],
    ['a jump to an event', (driver) => driver.seekEvent(9), 9],
    ['a jump to a time', (driver) => driver.seekTime(3e6), 14],
    ['a search', (driver) => driver.seekMarker(1, 'wrong', []), 17],
    ['a change of the line', (driver) => driver.switchTo({ id: 0, name: 'trunk', parent: null, injections: [] }), 3],
  ])('follow %s', (_, command, event) => {
    const { driver, clock, frames, simulation } = driving(GREETINGS);
    command(driver);
    clock.pass(100);
    expect(frames).toEqual([0]);
    expect(simulation.events).toEqual(event);
    expect(driver.isBusy).toBe(false);
  });
});

describe('a search', () => {
  const bookmarkAt = (event: number): EventMarker => ({ kind: 'bookmark', event, injections: 0, timeUs: 0, label: '' });

  it('starts at the furthest event if nothing is known before it', () => {
    const { driver, player } = driving(GREETINGS, undefined, 3.5e6);
    driver.seekEvent(5);
    player.finishSeek();
    driver.seekMarker(1, 'faults', []);
    expect(player.destination).toBeNull();
    driver.seekMarker(1, 'wrong', []);
    expect(player.destination).toBe(14);
    player.finishSeek();
    driver.seekMarker(1, 'wrong', []);
    expect(player.destination).toBeNull();
  });

  it.each([
    [1, 8, 'found 14'],
    [1, 9, 'found 9'],
    [1, 13, 'found 13'],
    [1, 20, 'found 14'],
    [-1, 8, 'nothing found -1'],
    [-1, 7, 'found 7'],
  ] as const)('from event 8 in direction %i, with a bookmark at %i: %s', (direction, event, report) => {
    const { driver, player, told } = driving(GREETINGS, undefined, 2.5e6);
    driver.seekEvent(8);
    player.finishSeek();
    driver.seekMarker(direction, 'chapters', [bookmarkAt(event)]);
    while (driver.isBusy) driver.elapse(0, never);
    expect(told).toEqual([report]);
  });

  it('arrives in the slice in which it finds something', () => {
    const { driver, simulation } = driving(GREETINGS);
    driver.seekMarker(1, 'faults', []);
    driver.elapse(0, never);
    expect(simulation.events).toBe(14);
    expect(driver.isBusy).toBe(false);
  });
});

describe('the driver stops', () => {
  it('for good, with work that waits', () => {
    const { driver, clock, frames, told } = driving(GREETINGS);
    driver.setPace(forward(REAL_TIME));
    driver.wake();
    driver.defer(() => told.push('work'));
    driver.stop();
    driver.redraw();
    clock.pass(100);
    expect(clock.isIdle).toBe(true);
    expect(frames).toEqual([]);
    expect(told).toEqual([]);
  });

  it('if a frame ends the session', () => {
    const clock = new TestClock();
    const ignore = () => {};
    const options = { player: playerOf(GREETINGS), clock, pace: forward(REAL_TIME), report: ignore, fail: ignore };
    const driver: Driver = new Driver({ ...options, draw: () => driver.stop() });
    driver.wake();
    clock.pass(1);
    expect(clock.isIdle).toBe(true);
  });

  it('after a frame that asked for another one', () => {
    const clock = new TestClock();
    const ignore = () => {};
    const options = { player: playerOf(GREETINGS), clock, pace: forward(REAL_TIME), report: ignore, fail: ignore };
    const driver: Driver = new Driver({ ...options, draw: () => driver.redraw() });
    driver.wake();
    clock.pass(0);
    driver.stop();
    expect(clock.isIdle).toBe(true);
  });

  it('if the engine throws, and says so', () => {
    const { driver, clock, player, frames, told } = driving(GREETINGS);
    player.log.listen(() => {
      throw new Error('it broke');
    });
    driver.step(1);
    clock.pass(100);
    driver.redraw();
    expect(clock.isIdle).toBe(true);
    expect(frames).toEqual([]);
    expect(told).toEqual(['Error: it broke']);
  });

  it('not for other work that throws', () => {
    const { driver, clock, frames, told } = driving(GREETINGS);
    driver.defer(() => {
      throw new Error('it broke');
    });
    driver.redraw();
    clock.pass(1);
    expect(frames).toEqual([0]);
    expect(told).toEqual(['Error: it broke']);
  });
});

describe('a driver that plays from its beginning', () => {
  it('counts the time from there', () => {
    const { player, clock, driver } = driving(GREETINGS, forward(REAL_TIME));
    clock.pass(100);
    driver.wake();
    clock.pass(0);
    expect(Math.round(player.simulation.nowUs / 1_000)).toBe(100);
  });

  it('has entries in the log for each frame at full speed', () => {
    const { clock, driver, logged } = driving(BEATS, forward(MAX));
    clock.costMs = 10;
    driver.wake();
    clock.pass(0);
    expect(logged).toHaveLength(1);
    expect(logged[0]).toBeGreaterThan(0);
  });

  it('backwards at full speed executes nothing more for a pause', () => {
    const { player, driver } = driving(GREETINGS, back(MAX), 2.5e6);
    player.log.mute(true);
    driver.setPace({ ...driver.pace, playing: false });
    expect(player.position.event).toBe(13);
    expect(player.log.isMuted).toBe(false);
  });

  it('backwards does not stop at the first microsecond, nor at a later event of time 0', () => {
    const greeted = `${QUIET}script: [ { at: 0s, greet: { node: greeter-0, target: 1 } } ]`;
    const told = [driving(QUIET, back(MAX), 1), driving(greeted, back(MAX), 0)].map((each) => {
      each.driver.elapse(0, () => false);
      return each.told;
    });
    expect(told).toEqual([[], []]);
  });

  it('goes on with a search after a slice in which it found nothing', () => {
    const { driver, told } = driving(BEATS, forward(MAX));
    driver.seekMarker(1, 'faults', []);
    driver.elapse(0, () => true);
    expect(driver.isSearching).toBe(true);
    expect(told).toEqual([]);
  });
});
