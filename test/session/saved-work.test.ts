/** Work that a session leaves undone because no user would see it. All of it is counted. */
import { describe, expect, it, vi } from 'vitest';
import { Checkpoints } from '../../session/playback/checkpoints.ts';
import { TRUNK } from '../../session/playback/timeline.ts';
import { compareTimelines } from '../../session/view/compare.ts';
import { Follower } from '../../session/view/follower.ts';
import { Texts } from '../../session/view/texts.ts';
import type { Checkpoint } from '../../sim/index.ts';
import { TestClock } from '../support/ui/clock.ts';
import { entryWith } from './fixtures.ts';
import { BEATS, crashOf, GREETINGS, playerOf, QUIET } from './open.ts';
import { recordingOf, replaying } from './recorded.ts';
import { workOf } from './work.ts';

describe('a request', () => {
  function following(untilUs: number) {
    const player = playerOf(GREETINGS, untilUs);
    const follow = new Follower(player, new TestClock());
    const record = follow.current(false, false);
    if (record === null) throw new Error('no request is followed');
    return { player, follow, record, work: workOf(player) };
  }

  it('is played once, however often it is held', () => {
    const { follow, record, work } = following(2.5e6);
    follow.hold(record, 13);
    const once = work.events;
    follow.hold(record, 13);
    expect([once > 0, work.events]).toEqual([true, once]);
  });

  it('is not played again while the log has all of it', () => {
    const { follow, record, work } = following(2.5e6);
    expect([follow.messagesSoFar(record, true).length, work.events]).toEqual([2, 0]);
  });

  it('that has its answer needs no list of the messages in flight', () => {
    const { player, follow, record } = following(2.5e6);
    const inFlight = vi.spyOn(player.simulation.world, 'inFlight');
    follow.messagesSoFar(record, false);
    expect(inFlight).not.toHaveBeenCalled();
  });
});

it('the text of an entry is made once', () => {
  const { plan, world } = playerOf(QUIET).simulation;
  let calls = 0;
  const texts = new Texts({ ...plan.system, describe: { timer: () => `text ${++calls}` } }, world);
  const [one, other] = [0, 1].map(() => entryWith({ kind: 'timer', subject: { kind: 'beat' } }));
  expect([one, one, other].map((entry) => texts.entry(entry))).toEqual(['text 1', 'text 1', 'text 2']);
});

it('a muted log does not ask what a broken property means', () => {
  const asked = [false, true].map((isMuted) => {
    const player = playerOf(`${GREETINGS}expect: [ all are up: always ]`);
    const meaningAt = vi.spyOn(player.log.markers, 'meaningAt');
    player.log.mute(isMuted);
    player.forward(4e6);
    return meaningAt.mock.calls.length;
  });
  expect(asked).toEqual([1, 0]);
});

it('a comparison listens to the log no longer when it is done', () => {
  const player = playerOf(GREETINGS, 1.5e6);
  player.inject(crashOf('greeter-2'), 'crash', {});
  const listen = vi.spyOn(player.log, 'listen');
  compareTimelines(player, TRUNK, player.timeline, new Texts(player.simulation.plan.system, player.simulation.world));
  expect(listen.mock.calls.map(([listener]) => listener !== null)).toEqual([true, false, true, false]);
});

it('a long run is played in batches of 4096 events', () => {
  const calls = [4_096, 4_097].map((events) => {
    const player = playerOf(BEATS);
    player.log.mute(true);
    const work = workOf(player);
    player.forward(Infinity, events);
    return work.calls;
  });
  expect(calls).toEqual([1, 2]);
});

describe('checkpoints', () => {
  const at = (events: number) => ({ events, injections: { manual: [] } }) as unknown as Checkpoint;

  it('that cost nothing do not hide the cost of the next one', () => {
    const store = new Checkpoints(1);
    store.keep(at(0));
    store.keep(at(1), 2);
    expect([store.isDue(59), store.isDue(1)]).toEqual([false, true]);
  });
});

describe('the second run of a recording', () => {
  it.each([
    [false, 15],
    [true, 3],
  ])('waits longer for its turn while the run plays (%s)', (isPlaying, checked) => {
    const { session, clock } = replaying(recordingOf([], { event: 100, us: 0 }, BEATS));
    clock.pass(100);
    session.player.forward(1.5e6);
    session.act({ kind: isPlaying ? 'play' : 'pause' });
    clock.pass(5);
    expect(session.recordings?.replay?.simulation.events).toBe(checked);
  });
});
