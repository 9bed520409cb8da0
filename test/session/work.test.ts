/**
 * How much work a user's moves are: the events that are executed (again), the checkpoints that are made,
 * and the frames that are drawn. All of it is counted, and time passes with the count, so the numbers are
 * the same on every machine. After a wanted change: `npx vitest run test/session/work.test.ts -u`.
 */
import { expect, test, vi } from 'vitest';
import { Driver, type Pace } from '../../session/playback/driver.ts';
import { Player } from '../../session/playback/player.ts';
import { parseSpeed, speedText } from '../../session/playback/speed.ts';
import type { Plan } from '../../sim/index.ts';
import { TestClock } from '../support/ui/clock.ts';
import { quietPlan } from '../support/ui/plans.ts';

/** About 25,000 events. */
const LONG: Plan = { ...quietPlan(), durationUs: 250_000_000 };

function counted(plan: Plan) {
  const done = { events: 0, checkpoints: 0 };
  // Twenty events take a millisecond.
  vi.spyOn(performance, 'now').mockImplementation(() => done.events / 20);
  const player = new Player(plan);
  const { simulation } = player;
  const [runUntil, snapshot] = [simulation.runUntil.bind(simulation), simulation.snapshot.bind(simulation)];
  simulation.runUntil = (timeUs, atMost) => {
    const handled = runUntil(timeUs, atMost);
    done.events += handled;
    return handled;
  };
  simulation.snapshot = () => {
    done.checkpoints++;
    return snapshot();
  };
  const moved = (name: string, move: () => void): string => {
    const before = { ...done };
    move();
    const { entries } = player.log;
    const log = player.log.isMuted ? 'muted' : `log of ${entries.length} from event ${entries[0]?.event}`;
    const [events, checkpoints] = [done.events - before.events, done.checkpoints - before.checkpoints];
    return `${name}: at event ${player.position.event}, ${events} events, ${checkpoints} checkpoints, ${log}`;
  };
  return { player, moved };
}

test('jumps execute few events, and leave a log behind them', async () => {
  const { player, moved } = counted(LONG);
  const to = (event: number) =>
    moved(`to event ${event}`, () => {
      player.goToEvent(event);
      player.finishSeek();
    });
  const toTime = (seconds: number) =>
    moved(`to ${seconds} s`, () => {
      player.goToTime(seconds * 1_000_000);
      player.finishSeek();
    });
  const lines = [
    ...[100, 3_000, 3_001, 2_999, 7_000, 6_999, 6_000, 15_000, 14_999, 14_998, 14_000, 9_345, 9_346, 500].map(to),
    ...[30, 29, 120, 119, 50, 50].map(toTime),
    moved('forward', () => player.forward(Infinity, 4_000)),
    moved('muted, forward', () => {
      player.log.mute(true);
      player.forward(Infinity, 4_000);
    }),
    moved('until logged', () => player.playUntilLogged()),
    moved('muted, forward, log refilled', () => {
      player.log.mute(true);
      player.forward(Infinity, 3_000);
      player.refillLog();
    }),
    moved('log refilled again', () => player.refillLog()),
    ...[16_000, 15_990, 15_000, 15_900].map(to),
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('work-of-jumps.txt');
});

test('frames come at a fixed rate, and less often if they or the run are slow', async () => {
  const lines: string[] = [];
  const paces: readonly (readonly [speed: string, direction: 1 | -1, lookMs: number, frameMs: number])[] = [
    ['1', 1, 0, 0],
    ['4/s', 1, 0, 0],
    ['30', 1, 0.4, 0],
    ['1000', 1, 3, 0],
    ['max', 1, 1.5, 1],
    ['max', 1, 2, 5],
    ['1', -1, 0.1, 0],
    ['16/s', -1, 0.1, 0],
    ['max', -1, 1, 0],
  ];
  for (const [speed, direction, lookMs, frameMs] of paces) {
    const clock = new TestClock();
    const { player } = counted(LONG);
    player.goToTime(20_000_000);
    player.finishSeek();
    const frames: string[] = [];
    const pace: Pace = { playing: false, direction, speed: parseSpeed(speed) ?? { kind: 'max' } };
    const driver: Driver = new Driver({
      player,
      clock,
      pace,
      draw() {
        frames.push(`${Math.round(clock.now())} ms ${player.position.event}${driver.isLagging ? ' lagging' : ''}`);
        clock.pass(0);
        clock.costMs = frameMs;
        clock.now();
        clock.costMs = lookMs;
      },
      report: ({ kind }) => frames.push(kind),
      fail(error) {
        throw error;
      },
    });
    clock.costMs = lookMs;
    driver.setPace({ ...pace, playing: true });
    clock.pass(350);
    driver.setPace({ ...pace, playing: false });
    clock.pass(100);
    lines.push(`${speedText(pace.speed)}${direction === 1 ? '' : ' back'}: ${frames.join(', ')}`);
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('work-of-frames.txt');
});
