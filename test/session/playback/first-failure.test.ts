/** Where `why` goes: to what failed, or else to the first flaw that the scenario expects. */
import { describe, expect, it, test } from 'vitest';
import { findFirstFailure, findFirstViolation } from '../../../session/playback/first-failure.ts';
import { Player } from '../../../session/playback/player.ts';
import { Texts } from '../../../session/view/texts.ts';
import { loadText } from '../../support/load-text.ts';
import { BEATS, playerOf, QUIET } from '../open.ts';

const turn = async () => {};

async function found(expected: string, rest = ''): Promise<readonly string[]> {
  const { plan } = loadText(`system: greeters
duration: 20s
nodes: 3
faults: [ { at: 5s, crash: greeter-1 }, { at: 7s, restart: greeter-1 }, { at: 12s, crash: greeter-2 } ]
expect: [ ${expected} ]
${rest}
`);
  const player = new Player(plan);
  const texts = new Texts(plan.system, player.simulation.world);
  const { failed, any } = await findFirstFailure(player, turn);
  const broken = await findFirstViolation(new Player(plan), 'all are up', turn);
  const deaf = await findFirstViolation(new Player(plan), 'greeter-0 has heard a beat', turn);
  const never = await findFirstViolation(new Player(plan), 'greeter-0 has heard a million beats', turn);
  return [failed, any, broken, deaf, never].map((marker) =>
    marker === null ? 'none' : `${texts.marker(marker)} at ${marker.timeUs / 1e6} s`,
  );
}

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

test('finds the wrong answer, the failed property, or the expected flaw', async () => {
  expect([
    await found('all are up: always'),
    await found('all are up: always from 10s'),
    await found('all are up: violated'),
    await found('all are up: sometimes'),
    await found('all are up: sometimes', GREETING),
    await found('all are up: always', GREETING),
    await found('all are up: violated for good', GREETING),
    await found('greeter-0 has heard a beat: always'),
    await found('greeter-0 has heard a million beats: stable by 9s'),
  ]).toMatchInlineSnapshot(`
    [
      [
        "all are up violated at 5 s",
        "all are up violated at 5 s",
        "all are up violated at 5 s",
        "none",
        "none",
      ],
      [
        "all are up violated at 12 s",
        "all are up violated at 12 s",
        "all are up violated at 12 s",
        "none",
        "none",
      ],
      [
        "none",
        "all are up violated at 5 s",
        "all are up violated at 5 s",
        "none",
        "none",
      ],
      [
        "none",
        "none",
        "all are up is not true for now at 5 s",
        "none",
        "none",
      ],
      [
        "greeter-0: greet 1 is in vain at 6.1 s",
        "greeter-0: greet 1 is in vain at 6.1 s",
        "all are up is not true for now at 5 s",
        "none",
        "none",
      ],
      [
        "all are up violated at 5 s",
        "all are up violated at 5 s",
        "all are up violated at 5 s",
        "none",
        "none",
      ],
      [
        "greeter-0: greet 1 is in vain at 6.1 s",
        "greeter-0: greet 1 is in vain at 6.1 s",
        "all are up violated at 12 s",
        "none",
        "none",
      ],
      [
        "greeter-0 has heard a beat violated at 0 s",
        "greeter-0 has heard a beat violated at 0 s",
        "none",
        "greeter-0 has heard a beat violated at 0 s",
        "none",
      ],
      [
        "greeter-0 has heard a million beats violated at 0 s",
        "greeter-0 has heard a million beats violated at 0 s",
        "none",
        "none",
        "greeter-0 has heard a million beats violated at 0 s",
      ],
    ]
  `);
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
    expect(turns).toBeGreaterThan(0);
  });
});
