import type { Clock } from '../player/clock.ts';

/** The machine's own clock, with the timers of Node. */
export const wallClock: Clock = {
  now: () => performance.now(),
  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
  soon(call) {
    const turn = setImmediate(call);
    return () => clearImmediate(turn);
  },
};
