/** The request that the picture follows or holds. `../open.ts` lists the events of the run. */

import { describe, expect, it } from 'vitest';
import type { SessionAction } from '../../../player/session/action.ts';
import { Follower } from '../../../player/step-by-step/follower.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { Texts } from '../../../player/wording/texts.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { crashOf, EXPECTING, GREETINGS, glance, greetings, open, playerOf } from '../open.ts';

/** Three greetings that are under way together. They end at 1.08, 1.09 and 1.1 s. */
const TOGETHER = greetings(['1s', 0, 1], ['1.01s', 1, 2], ['1.02s', 2, 0]);
const step = (direction: 1 | -1) => ({ kind: 'playStep', direction }) as const;
const hold = (answer: number | null) => ({ kind: 'hold', answer }) as const;

function following(text: string, seconds: number) {
  const player = playerOf(text);
  const clock = new TestClock();
  const follow = new Follower(player, clock);
  const goTo = (to: number) => {
    player.goToTime(Math.round(to * 1e6));
    player.finishSeek();
  };
  goTo(seconds);
  const answer = (id: number) => player.log.markers.latestResults(Infinity, 999).filter((each) => each.id === id)[0];
  const id = (isPlaying = false, isOnTheWay = false) => follow.current(isPlaying, isOnTheWay)?.id ?? null;
  return { player, clock, follow, goTo, answer, id };
}

describe('the followed request', () => {
  it.each([
    [0.5, null],
    [1.03, 2],
    [1.08, 0],
    [1.085, 2],
    [2, 2],
  ])('at %d s is #%s: just answered, or else the newest', (seconds, id) => {
    expect(following(TOGETHER, seconds).id()).toBe(id);
  });

  it('stays while the run goes on, but not on the way to another moment', () => {
    const { goTo, id } = following(TOGETHER, 1.005);
    expect(id()).toBe(0);
    goTo(1.015);
    expect([id(), id(false, true)]).toEqual([0, 1]);
    goTo(1.03);
    expect(id()).toBe(2);
  });

  it('is the next one under way if the user asks, and then the first again', () => {
    const { follow, goTo } = following(TOGETHER, 1.03);
    expect([1, 2, 3, 4].map(() => follow.next()?.id)).toEqual([0, 1, 2, 0]);
    goTo(2);
    expect(follow.next()?.id).toBe(2);
    expect(glance(open(TOGETHER).act({ kind: 'follow' }))).toBe('trunk 3 at 0 | info: No operation has begun yet.');
  });

  it('shows its answer for 1.5 s from the last time that it came', () => {
    const { clock, goTo, id } = following(TOGETHER, 1.08);
    expect([id(true), id(true)]).toEqual([0, 0]);
    clock.pass(1_000);
    goTo(1.05);
    id(true);
    goTo(1.085);
    id(true);
    clock.pass(1_499);
    expect(id(true)).toBe(0);
    clock.pass(1);
    expect([id(false), id(true)]).toEqual([0, 2]);
  });

  it('that the user chose stays while the run plays', () => {
    const { follow, clock, goTo, id } = following(TOGETHER, 1.03);
    const chosen = follow.next()?.id;
    goTo(2);
    id(true);
    clock.pass(9_000);
    expect(id(true)).toBe(chosen);
  });

  it('that was shown after a chosen one gives way like any other', () => {
    const { follow, clock, answer, id } = following(GREETINGS, 7);
    follow.next();
    id(true);
    clock.pass(1_000);
    follow.show(answer(0));
    id(true);
    clock.pass(1_499);
    expect(id(true)).toBe(0);
    clock.pass(1);
    expect(id(true)).toBe(3);
  });

  it('stays held after its answer if there is no other', () => {
    const { follow, clock, answer, id } = following(GREETINGS, 1.5);
    follow.hold(answer(0), 8);
    id(true);
    clock.pass(2_000);
    expect(id(true)).toBe(0);
    expect(follow.heldAt).toBe(8);
  });

  it('is none where a property has just broken, unless the run plays', () => {
    expect([following(EXPECTING, 3).id(false), following(EXPECTING, 3).id(true)]).toEqual([null, 1]);
  });

  it.each([
    ['before any', TOGETHER, 0.5, null],
    ['all under way', TOGETHER, 1.03, 2],
    ['the very first', TOGETHER, 1.005, 0],
    ['answered before an older one', greetings(['1s', 0, 1], ['1.01s', 1, 1]), 1.05, 1],
    ['under way after an answer', GREETINGS, 2.01, 1],
  ])('can be the newest: %s', (_, text, seconds, expected) => {
    const { follow, goTo, id } = following(text, 1.005);
    id();
    goTo(seconds);
    follow.showNewest();
    expect(id()).toBe(expected);
  });
});

describe('the request that a user steps through', () => {
  const HELLO = 'held: 1 of 2: greeter-0 → greeter-1: hello';
  const WELCOME = 'held: 2 of 2: greeter-1 → greeter-0: welcome';

  function held() {
    const opened = open(GREETINGS);
    opened.goTo(7);
    opened.act(hold(0));
    return opened;
  }

  it('goes from message to message, and from the answer to the first message', () => {
    const { state, act } = held();
    expect(glance(state())).toBe(`trunk 8 at 1.08 | #0 | ${WELCOME}`);
    expect(([-1, -1, -1, 1, 1, 1] as const).map((direction) => glance(act(step(direction))))).toEqual([
      `trunk 7 at 1.06 | #0 | ${HELLO}`,
      'trunk 4 at 1 | #0 | held: The request begins. Messages: 2',
      'trunk 4 at 1 | #0 | held: The request begins. Messages: 2',
      `trunk 7 at 1.06 | #0 | ${HELLO}`,
      `trunk 8 at 1.08 | #0 | ${WELCOME}`,
      `trunk 7 at 1.06 | #0 | ${HELLO}`,
    ]);
  });

  it('counts quick steps from where the run will be', () => {
    const { session, act } = held();
    act(step(-1), step(-1));
    session.act(step(1));
    expect(glance(act(step(1)))).toBe(`trunk 8 at 1.08 | #0 | ${WELCOME}`);
  });

  it('shows the messages that have left so far', () => {
    const { act } = held();
    const arrows = [step(-1), step(-1)].map((action) => act(action).view.scene.arrows);
    expect(arrows).toMatchObject([[{ fate: 'arrived', reply: null }], [{ fate: 'sent' }]]);
    expect(glance(act({ kind: 'step', events: -1 }))).toBe('trunk 3 at 0 | held: The request begins. Messages: 2');
  });

  it('has no step for a message that is still in flight when the run ends', () => {
    const { player, follow } = following(GREETINGS.replace('10s', '1070ms').replace(/ {2}- { at: 2s.*/s, ''), 2);
    const [pending] = player.simulation.world.pending();
    follow.hold(pending, player.simulation.events);
    // After its last event, it begins again with its first message.
    expect(follow.adjacentEvent(1)).toBe(7);
  });

  it('keeps the list of answers as it was, also for another one', () => {
    const { act } = held();
    const listed = (action: SessionAction) => act(action).view.answers.map(({ id }) => id);
    expect([listed(hold(1)), listed(step(-1)), listed(hold(null))]).toEqual([[3, 2, 1, 0], [3, 2, 1, 0], [0]]);
  });

  it.each<SessionAction>([
    hold(null),
    hold(99),
    { kind: 'goTo', timeUs: 1_500_000 },
    { kind: 'goToEvent', event: 7 },
    { kind: 'goToMarker', direction: 1, which: 'faults' },
    { kind: 'follow' },
    { kind: 'whatIf', action: crashOf('greeter-1') },
    { kind: 'switchTo', timeline: 0 },
  ])('is let go after %j', (action) => {
    const { act, goTo } = open(GREETINGS);
    goTo(7);
    act({ kind: 'whatIf', action: crashOf('greeter-0') }, hold(0));
    expect(act(action).view.held).toBeNull();
  });

  it('says that a message was lost, and shows it in flight before that', () => {
    const { act, goTo } = open(GREETINGS);
    goTo(7);
    expect(glance(act(hold(2)))).toBe('trunk 17 at 4.04 | #2 | held: 1 of 1: greeter-0 → greeter-2, lost: hello');
    expect(act(step(-1)).view).toMatchObject({ events: 15, scene: { arrows: [{ fate: 'sent' }] } });
  });

  it('may need no message, and may begin at time 0', () => {
    const { act, goTo } = open(greetings(['0s', 1, 1]));
    goTo(1);
    expect(act(hold(0)).view.held).toBe('This request needs no message.');
    expect(act(step(-1)).view).toMatchObject({ events: 4, nowUs: 0 });
  });

  it('begins with its own question, if two come at once', () => {
    const { act, goTo } = open(greetings(['1s', 0, 1], ['1s', 1, 2]));
    goTo(2);
    expect(act(hold(1), step(-1), step(-1)).view.events).toBe(5);
  });

  it('stays on the way to another moment, but not if the run plays before its question', () => {
    const { follow, goTo, answer, id } = following(GREETINGS, 7);
    follow.hold(answer(1), 24);
    expect(id(false, true)).toBe(1);
    expect(follow.heldAt).toBe(24);
    goTo(1.5);
    expect(id(false)).toBeNull();
    expect(follow.heldAt).toBe(24);
    expect(id(true)).toBe(0);
    expect(follow.heldAt).toBeNull();
  });

  it('is traced again on another line', () => {
    const { player, follow, goTo, answer } = following(GREETINGS, 1.5);
    follow.hold(answer(0), 8);
    goTo(1.01);
    player.inject(crashOf('greeter-1'), 'crash greeter-1', {});
    goTo(1.5);
    follow.hold(answer(0), 8);
    const texts = new Texts(player.simulation.plan.system, player.simulation.world);
    expect(follow.heldText(texts)).toBe('1 of 1: greeter-0 → greeter-1, lost: hello');
    expect(player.simulation.nowUs).toBe(1_500_000);
    expect(player.isSeeking).toBe(false);
  });
});

it('an answer whose messages have left the log is traced, unless the run is busy', () => {
  const { player, follow, answer } = following(GREETINGS, 1.5);
  player.log.mute(true);
  player.log.mute(false);
  expect([false, true].map((mayTravel) => follow.messagesSoFar(answer(0), mayTravel).length)).toEqual([0, 2]);
});

it('an answer is traced if the log begins in the instant of its question', () => {
  const { player, follow, answer } = following(greetings(['1s', 0, 1], ['1s', 1, 2]), 0);
  player.forward(Infinity, 1);
  player.log.mute(true);
  player.log.mute(false);
  player.forward(2e6);
  expect(follow.messagesSoFar(answer(0), true)[0].sentIn).toBe(4);
});

describe('a request', () => {
  function following(untilUs: number) {
    const player = playerOf(GREETINGS, untilUs);
    const follow = new Follower(player, new TestClock());
    const record = follow.current(false, false);
    if (record === null) throw new Error('no request is followed');
    return { player, follow, record };
  }

  it('that is open is played ahead only to its answer', () => {
    const { player, follow, record } = following(1_030_000);
    follow.hold(record, 5);
    expect(player.frontierOf(TRUNK)).toBe(8);
    expect(player.simulation.nowUs).toBe(1_030_000);
  });

  it('is not played ahead for its picture, even if the log has lost its beginning', () => {
    const { player, follow, record } = following(1_030_000);
    player.log.mute(true);
    player.log.mute(false);
    follow.messagesSoFar(record, true);
    expect(player.frontierOf(TRUNK)).toBe(5);
  });

  it('that is not held has no other stop than the present event', () => {
    const { follow } = following(2.5e6);
    expect([follow.adjacentEvent(1), follow.adjacentEvent(-1)]).toEqual([13, 13]);
  });
});
