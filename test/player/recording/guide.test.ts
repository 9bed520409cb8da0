/** The guide through a recording, with a player and a driver but no session. `../open.ts` lists the events. */
import { describe, expect, it } from 'vitest';
import { Driver } from '../../../player/pacing/driver.ts';
import { Guide } from '../../../player/recording/guide.ts';
import type { Bookmark } from '../../../player/timeline/bookmarks.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { BEATS, crashOf, GREETINGS, pacerOf, playerOf } from '../open.ts';

const stopAt = (event: number, timeUs: number): Bookmark => ({
  kind: 'bookmark',
  event,
  injections: 0,
  timeUs,
  label: 'A',
  text: { title: 'A' },
});

function guiding(untilUs?: number, text = GREETINGS) {
  const player = playerOf(text, untilUs);
  const clock = new TestClock();
  const told: string[] = [];
  const frames: number[] = [];
  const driver = new Driver({
    pacer: pacerOf(player, clock),
    player,
    clock,
    pace: { playing: false, direction: 1, speed: { kind: 'time', factor: 1 } },
    draw: () => frames.push(Math.floor(clock.now())),
    report: ({ kind }) => told.push(kind),
    fail: (error) => told.push(String(error)),
  });
  const guide = new Guide({
    player,
    driver,
    timeline: TRUNK,
    onArrival: ({ event }) => told.push(`at ${event}`),
    onEnd: () => told.push('ended'),
  });
  const play = () => driver.setPace({ ...driver.pace, playing: true });
  return { player, clock, driver, guide, told, frames, play };
}

describe('the way to a stop', () => {
  it.each([
    ['later in the same gap', 8, 1_500_001, true],
    ['at this very moment', 8, 1_500_000, false],
    ['at the next event', 9, 2e6, true],
    ['at the event before, whatever its time', 7, 2e6, false],
  ])('is played only if the stop lies ahead: %s', (_, event, timeUs, plays) => {
    const { guide, driver, player } = guiding(1.5e6);
    guide.goTo(stopAt(event, timeUs), true);
    expect(driver.pace.playing).toEqual(plays);
    expect(player.isSeeking).toEqual(!plays);
    expect(player.bound).toEqual(plays ? { timeline: 0, us: timeUs } : null);
  });

  it('has a frame soon, also while the run plays', () => {
    const { guide, clock, frames, play } = guiding();
    play();
    clock.pass(1);
    guide.goTo(stopAt(8, 1.5e6), true);
    clock.pass(50);
    expect(frames).toEqual([0, 33]);
  });

  it('does not end at the event of the stop, but at its time', () => {
    const { guide, player, told } = guiding();
    guide.goTo(stopAt(8, 1.5e6), true);
    const after = (us: number) => {
      player.forward(us);
      guide.update();
      return told.join();
    };
    expect([1_499_999, 1_500_000, 1_600_000].map(after)).toEqual(['', 'at 8', 'at 8']);
    expect(player.bound).toBeNull();
    expect(player.simulation.nowUs).toBe(1_600_000);
  });

  it('becomes a jump if the run has come to the same moment of another line', () => {
    const { guide, player, told } = guiding();
    const other = player.addRecording('other', [
      { afterEvent: 20, action: crashOf('greeter-0'), label: '', entry: {} },
    ]);
    player.switchTo(TRUNK);
    player.finishSeek();
    guide.goTo(stopAt(8, 1.5e6), true);
    player.goToPosition(other, { event: 8, injections: 0 }, 1.5e6);
    player.finishSeek();
    guide.update();
    expect(told).toEqual([]);
    expect(player.timeline).toEqual(TRUNK);
  });

  it('ends after a jump, even if the run does not have that moment', () => {
    const { guide, player, told } = guiding();
    guide.goTo(stopAt(8, 5e6), false);
    guide.update();
    expect(told).toEqual([]);
    player.finishSeek();
    guide.update();
    expect(told).toEqual(['at 8']);
    expect(player.simulation.nowUs).toBe(1_080_000);
  });

  it('can be left once, and is left when the guide gives up', () => {
    const { guide, driver } = guiding();
    guide.goTo(stopAt(8, 1.5e6), true);
    expect([guide.cancelTrip(), guide.cancelTrip()]).toEqual([true, false]);
    guide.goTo(stopAt(8, 1.5e6), true);
    guide.detach();
    expect(driver.pace).toEqual({ playing: false, direction: 1, speed: { kind: 'time', factor: 1 } });
    expect(guide.cancelTrip()).toBe(false);
  });
});

describe('the end of a recording', () => {
  it('is reached at its time, without a jump, and only once', () => {
    const { guide, player, driver, told, play } = guiding();
    guide.stopAt({ event: 8, us: 1.5e6 });
    const after = (us: number) => {
      play();
      player.forward(us);
      guide.update();
      return [player.simulation.nowUs, driver.pace.playing, player.isSeeking, told.join()];
    };
    expect([1_499_999, 2e6, 3e6].map(after)).toEqual([
      [1_499_999, true, false, ''],
      [1_500_000, false, false, 'ended'],
      [3e6, true, false, 'ended'],
    ]);
  });

  it('in the middle of an instant makes the run go back, with a frame soon', () => {
    const { guide, player, clock, frames, play } = guiding(undefined, BEATS);
    guide.stopAt({ event: 5, us: 1e6 });
    play();
    clock.pass(1);
    player.forward(Infinity);
    guide.update();
    expect(player.position.event).toBe(3);
    expect(player.destination).toBe(5);
    clock.pass(50);
    expect(frames).toEqual([0, 33]);
    expect(player.position.event).toBe(5);
  });
});
