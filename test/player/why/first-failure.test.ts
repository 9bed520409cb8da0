/** Where `why` goes: to what failed, or else to the first violation that the scenario expects. */

import { describe, expect, it, test } from 'vitest';
import { Player } from '../../../player/time-travel/player.ts';
import type { EventMarker } from '../../../player/timeline/event-markers.ts';
import { findFirstFailure, findFirstViolation, findOpening } from '../../../player/why/first-failure.ts';
import { loadText } from '../../support/load-text.ts';
import { BEATS, playerOf, QUIET } from '../open.ts';

const turn = async () => {};

const GREETING = 'script: [ { at: 6s, greet: { node: greeter-0, target: 1 } } ]';

test('plays no further than a wrong answer, or than it may', async () => {
  const text = 'system: greeters\nduration: 10h\nnodes: 3\nfaults: [ { at: 5s, crash: greeter-1 } ]\n';
  for (const [more, most] of [
    [GREETING, Infinity],
    ['', 15_000],
  ] as const) {
    const player = new Player(loadText(text + more).plan);
    await findFirstFailure(player, turn, most);
    expect(player.simulation.events).toBeLessThan(21_000);
    expect(player.isAtEnd).toBe(false);
  }
});

const CRASHES = `system: greeters
duration: 20s
nodes: 3
faults: [ { at: 5s, crash: greeter-1 }, { at: 7s, restart: greeter-1 }, { at: 12s, crash: greeter-2 } ]
`;

// The greeting fails at 6.1 s. Times are in seconds, and null is "none".
test.each([
  { expected: 'all are up: always', more: '', failed: 5, any: 5, violation: 5 },
  { expected: 'all are up: always from 10s', more: '', failed: 12, any: 12, violation: 12 },
  { expected: 'all are up: violated', more: '', failed: null, any: 5, violation: 5 },
  { expected: 'all are up: sometimes', more: '', failed: null, any: null, violation: 5 },
  { expected: 'all are up: sometimes', more: GREETING, failed: 6.1, any: 6.1, violation: 5 },
  { expected: 'all are up: always', more: GREETING, failed: 5, any: 5, violation: 5 },
  { expected: 'all are up: violated for good', more: GREETING, failed: 6.1, any: 6.1, violation: 12 },
  { expected: 'greeter-0 has heard a beat: always', more: '', failed: 0, any: 0, violation: null },
  { expected: 'greeter-0 has heard a million beats: stable by 9s', more: '', failed: 0, any: 0, violation: null },
])('with $expected, the first failure is at $failed', async ({ expected, more, ...times }) => {
  const text = `${CRASHES}expect: [ ${expected} ]\n${more}`;
  const { failed, any } = await findFirstFailure(playerOf(text), turn);
  const violation = await findFirstViolation(playerOf(text), 'all are up', turn);
  const seconds = (marker: EventMarker | null) => marker && marker.timeUs / 1e6;
  expect({ failed: seconds(failed), any: seconds(any), violation: seconds(violation) }).toEqual(times);
});

describe('the first violation of a property', () => {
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
    expect(turns).toBeGreaterThan(0);
  });
});

// One of two greetings is in vain, at 6.1 s.
test.each([
  ['greetings in vain: { at most: 60% }', null],
  ['greetings in vain: { at most: 10% }', 6.1],
  ['greetings in vain: { at least: 10% }', 6.1],
  ['greetings in vain: 0%', 6.1],
  ['greetings correct: { at least: 10% }', 6.1],
  ['greetings in vain: { at most: 60% }, all are up: always from 10s', 12],
])('with the expectations %s, a run opens at %s s', async (expected, seconds) => {
  const script = GREETING.replace('[ ', '[ { at: 2s, greet: { node: greeter-0, target: 1 } }, ');
  const player = new Player(loadText(`${CRASHES}${script}\nexpect: [ ${expected} ]`).plan);
  const marker = await findOpening(player, turn, Infinity);
  expect(marker && Math.round(marker.timeUs / 1e5) / 10).toBe(seconds);
});
