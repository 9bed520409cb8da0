import { describe, expect, it } from 'vitest';
import { StatisticsCache } from '../../../player/view-model/statistics.ts';
import { TestClock } from '../../support/ui/clock.ts';
import { crashOf, GREETINGS, playerOf } from '../open.ts';

describe('figures', () => {
  /** @param lookMs how long each look at the clock takes; computing the figures takes as long. */
  function isFreshAfter(ms: number, isMoving: boolean, lookMs = 0): boolean {
    const player = playerOf(GREETINGS);
    const clock = new TestClock();
    const statistics = new StatisticsCache(player, clock);
    clock.pass(10_000);
    clock.costMs = lookMs;
    // No request ends between the two readings.
    player.forward(1.5e6);
    statistics.read(true);
    clock.costMs = 0;
    clock.pass(ms - lookMs);
    player.forward(2e6);
    return statistics.read(isMoving).event === 9;
  }

  it('are computed from time to time while the run plays, and at once in a pause', () => {
    expect(isFreshAfter(10, true)).toBe(false);
    expect(isFreshAfter(1_000, true)).toBe(true);
    expect(isFreshAfter(0, false)).toBe(true);
  });

  it('count each of the first results at once', () => {
    const player = playerOf(GREETINGS);
    const statistics = new StatisticsCache(player, new TestClock());
    const counts = [1.5e6, 2.5e6].map((us) => {
      player.forward(us);
      return statistics.read(true).counts.correct;
    });
    expect(counts).toEqual([1, 2]);
  });

  it('are computed less often if that is slow', () => {
    expect(isFreshAfter(1_000, true, 50)).toBe(false);
  });

  it('are computed once for an event of a line', () => {
    const player = playerOf(GREETINGS, 1_010_000);
    const statistics = new StatisticsCache(player, new TestClock());
    const first = statistics.read(false);
    expect(statistics.read(false)).toBe(first);
    player.inject(crashOf('greeter-0'), 'crash', {});
    const second = statistics.read(false);
    expect([first, second].map(({ operations }) => operations[0].aborted)).toEqual([0, 1]);
    expect(statistics.read(false)).toBe(second);
  });
});
