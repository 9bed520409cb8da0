import { expect, test } from 'vitest';
import { HOPS, REAL_TIME } from '../../../player/pacing/speed.ts';
import { greetings, open, QUIET } from '../open.ts';

test.each(['0ms', '1ms', '100ms'])('with a latency of %s, each message is in flight for about a second', (latency) => {
  const { wait, act, clock } = open(greetings(['8s', 0, 1]).replace('20ms', latency), { speed: HOPS });
  const seconds = { request: 0, reply: 0 };
  for (let state = act({ kind: 'play' }); state.pace.playing; state = wait(100))
    for (const { transport } of state.view.flights) seconds[transport] += 0.1;
  expect(seconds).toEqual({ request: expect.closeTo(1, 0), reply: expect.closeTo(1, 0) });
  // The run has ten seconds, nearly all of them idle.
  expect(clock.now()).toBeLessThan(7000);
});

test.each([true, false])("after the user's request, a run has its old pace again (playing: %s)", (playing) => {
  const { act, wait } = open(QUIET, { playing });
  act({ kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: { target: 1 }, plays: true });
  expect(wait(1000).view.followed.endUs).toBeNull();
  expect(wait(2000)).toMatchObject({ pace: { playing, speed: REAL_TIME }, view: { followed: { endUs: 80_000 } } });
});
