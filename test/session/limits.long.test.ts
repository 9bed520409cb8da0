/** What takes many events: limits that only long runs reach, several causes, and the work of moves on branches. */
import { expect, test, vi } from 'vitest';
import { Driver } from '../../session/playback/driver.ts';
import { TestClock } from '../support/ui/clock.ts';
import { BEATS, crashOf, playerOf } from './open.ts';

test('a slice of work has at most 65,536 events', () => {
  const player = playerOf(BEATS.replace('nodes: 3', 'nodes: 12'));
  const ignore = () => {};
  const pace = { playing: true, direction: 1, speed: { kind: 'time', factor: 1 } } as const;
  const driver = new Driver({ player, clock: new TestClock(), pace, draw: ignore, report: ignore, fail: ignore });
  for (let slice = 0; slice < 20; slice++) driver.elapse(0, () => true);
  driver.setPace({ ...pace, speed: { kind: 'max' } });
  driver.elapse(0, () => true);
  expect(player.position.event).toBe(12 + 65_536);
});

test('moves on branches and recordings execute few events', async () => {
  const player = playerOf(BEATS.replace('1000s', '3000s'));
  const { simulation, log } = player;
  const runUntil = simulation.runUntil.bind(simulation);
  let events = 0;
  simulation.runUntil = (timeUs, atMost) => {
    const handled = runUntil(timeUs, atMost);
    events += handled;
    return handled;
  };
  // Twenty events take a millisecond, on every machine.
  vi.spyOn(performance, 'now').mockImplementation(() => events / 20);
  const snapshot = vi.spyOn(simulation, 'snapshot');
  const moved = (name: string, move: () => unknown) => {
    const before = events;
    snapshot.mockClear();
    move();
    player.finishSeek();
    const work = `${events - before} events, ${snapshot.mock.calls.length} checkpoints`;
    return `${name}: ${player.timeline.name} at ${simulation.events}, ${work}, log from ${log.entries[0]?.event}`;
  };
  const to = (event: number) => moved(`to ${event}`, () => player.goToEvent(event));
  const toLine = (id: number) => moved(`to line ${id}`, () => player.switchTo(player.timelines[id]));
  const crash = (name: string) => moved('crash', () => player.inject(crashOf(name), 'crash', {}));
  const late = { afterEvent: 14_000, action: crashOf('greeter-0'), label: 'crash', entry: {} };
  const lines = [
    moved('recording', () => player.addRecording('recording', [late])),
    moved('forward', () => player.forward(Infinity, 15_000)),
    ...[9_000, 14_010, 13_990].map(to),
    toLine(0),
    ...[6_000, 6_399, 5_000, 5_400, 5_000, 5_401, 4_990, 5_054, 4_990, 6_500].map(to),
    crash('greeter-1'),
    ...[6_501, 6_500, 7_000, 6_500, 6_499].map(to),
    toLine(0),
    toLine(2),
    to(100),
    moved('forward', () => player.forward(Infinity, 9_000)),
    crash('greeter-2'),
    ...[9_200, 9_100].map(to),
    toLine(0),
    toLine(1),
    moved('muted', () => [log.mute(true), player.forward(Infinity, 700), player.playUntilLogged()]),
    moved('back', () => player.goToEvent(simulation.events - 300)),
    moved('muted to a time', () => [
      log.mute(true),
      player.forward(simulation.nowUs + 900_500_000),
      player.refillLog(),
    ]),
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('work-on-branches.txt');
});
