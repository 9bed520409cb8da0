import { describe, expect, it } from 'vitest';
import { startAttempt } from '../../../player/lesson/attempt.ts';
import type { Attempt } from '../../../sim/recording/lesson/progress.ts';
import { TestClock } from '../../support/ui/clock.ts';

describe('an exercise', () => {
  it('runs in slices a millisecond apart, until it ends, fails or is cancelled', () => {
    const told = (fails: boolean, cancelAtMs: number) => {
      const clock = new TestClock();
      const lines: string[] = [];
      const note = (what: unknown) => lines.push(`${Math.floor(clock.now())} ms: ${what}`);
      function* steps(): Generator<number, Attempt> {
        yield 7;
        if (fails) throw new Error('it broke');
        return { values: {}, runs: [] };
      }
      const cancel = startAttempt(steps(), { clock, onProgress: note, onEnd: () => note('ended'), fail: note });
      clock.pass(cancelAtMs);
      cancel();
      clock.pass(10);
      return lines;
    };
    expect(told(false, 10)).toEqual(['1 ms: 7', '2 ms: ended']);
    expect(told(true, 10)).toEqual(['1 ms: 7', '2 ms: Error: it broke']);
    expect(told(false, 1.5)).toEqual(['1 ms: 7']);
  });
});
