/**
 * Jumps and changes in any order, in a run where crowds join. The player must come to the true run, and the work of
 * each move is pinned: step by step for the first walk, and by a digest for the others.
 */
import { expect, test } from 'vitest';
import { Player } from '../../../session/playback/player.ts';
import { sha256Hex } from '../../../sim/base/hash.ts';
import { type Draws, drawsOf } from '../draws.ts';
import { times } from '../fixtures.ts';
import { crashOf, loaded } from '../open.ts';
import { straightFingerprint } from '../straight.ts';
import { workOf } from '../work.ts';

/** Each greeting has five events. The crowds never beat. */
const { plan } = loaded(`system: greeters
duration: 30s
nodes: 3
config: { beat: 1h }
network: { latency: 20ms }
workload: [ { greet: { rate: 8/s } } ]
faults: [ { at: 4s, join: { count: 20 } }, { at: 15s, join: { count: 40 } } ]
`);

/** Near the limits at which the player works differently. */
const DISTANCES = [0, 1, 2, 15, 16, 17, 31, 32, 33, 63, 64, 65, 130, 399, 400, 401, 800];

function move(player: Player, { below, oneOf }: Draws): string {
  const { simulation, log } = player;
  const distance = oneOf(DISTANCES);
  const event = simulation.events + oneOf([1, -1]) * distance;
  const timeUs = oneOf([below(31) * 1e6, simulation.nowUs, simulation.nowUs - 1, simulation.nowUs + 1]);
  const timeline = oneOf(player.timelines);
  const change = timeline.injections.at(-1)?.afterEvent ?? 100;
  const [name, does] = oneOf<readonly [string, () => unknown]>([
    [`to ${event}`, () => player.goToEvent(event)],
    [`to ${event}`, () => player.goToEvent(event)],
    [`to ${event}`, () => player.goToEvent(event)],
    [`to ${timeUs} us`, () => player.goToTime(timeUs)],
    [`to ${timeUs} us`, () => player.goToTime(timeUs)],
    [`${distance} on`, () => player.forward(Infinity, distance)],
    [`${distance} muted`, () => [log.mute(true), player.forward(Infinity, distance), player.refillLog()]],
    ['a second muted', () => [log.mute(true), player.forward(simulation.nowUs + 1e6), player.playUntilLogged()]],
    ['until logged', () => player.playUntilLogged()],
    ['crash', () => player.inject(crashOf(`greeter-${below(8)}`), 'crash', {})],
    [`to line ${timeline.id}`, () => player.switchTo(timeline)],
    [`to the end of line ${timeline.id}`, () => player.goToFrontier(timeline)],
    [
      `to the change of line ${timeline.id}`,
      () =>
        player.goToPosition(
          timeline,
          { event: change, injections: Math.max(0, timeline.injections.length - below(2)) },
          0,
        ),
    ],
  ]);
  does();
  return name;
}

function walk(seed: number): readonly string[] {
  const player = new Player(plan);
  const draws = drawsOf(seed);
  const work = workOf(player, draws.oneOf([2, 8, 1_000]));
  if (seed % 2 === 1) {
    const crash = (afterEvent: number, name: string) => ({ afterEvent, action: crashOf(name), label: name, entry: {} });
    player.addRecording('recording', [crash(90, 'greeter-0'), crash(90, 'greeter-1'), crash(500, 'greeter-2')]);
  }
  const lines = times(40, () => {
    Object.assign(work, { calls: 0, checkpoints: 0, restores: 0 });
    const before = work.events;
    const name = move(player, draws);
    player.continueSeek(20);
    const progress = Math.round(100 * player.progress);
    player.finishSeek();
    const { timeline, position, simulation, log } = player;
    const where = `${timeline.name} ${position.event}+${position.injections} at ${simulation.nowUs}`;
    const seen = Object.values(player.furthestPosition(timeline)).join(' ');
    const done = `${work.events - before} events in ${work.calls} calls, ${work.checkpoints} kept, ${work.restores} restored`;
    return `${name}: ${where}, ${progress}% soon, ${done}, log ${log.entries.length}, ${log.markers.all().length} markers, seen ${seen}`;
  });
  expect(player.simulation.fingerprint, `walk ${seed}`).toBe(straightFingerprint(player));
  return lines;
}

test('any order of moves comes to the true run, with little work', async () => {
  const walks = times(10, (index) => walk(index + 1));
  const digests = walks.map((lines, index) => `walk ${index + 1}: ${sha256Hex(lines.join('\n')).slice(0, 8)}`);
  await expect(`${[...walks[0], ...digests].join('\n')}\n`).toMatchFileSnapshot('walks-of-a-player.txt');
});
