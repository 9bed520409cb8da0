import { describe, expect, it } from 'vitest';
import { Checkpoints } from '../../../player/time-travel/checkpoints.ts';
import type { Checkpoint } from '../../../sim/index.ts';
import { isLong } from '../../support/long.ts';
import { times } from '../fixtures.ts';

/** Only where it is matters here. */
const at = (events: number) => ({ events, injections: { manual: [] } }) as unknown as Checkpoint;

/** Plays to an event, a hundred events to the millisecond. Returns at which events a checkpoint was made. */
function play(store: Checkpoints, from: number, to: number, costMs: number): number[] {
  const made: number[] = [];
  for (let event = from; event < to; event += 100) {
    if (!store.isDue(1)) continue;
    store.keep(at(event), costMs);
    made.push(event);
  }
  return made;
}

const latest = (store: Checkpoints, event: number) => store.before({ event, injections: 0 })?.events ?? -1;

describe('checkpoints', () => {
  it('leave little to execute for a step back, however long the run has been', () => {
    const store = new Checkpoints(1000);
    store.keep(at(0));
    play(store, 0, 10_000_000, 0.3);
    expect(10_000_000 - latest(store, 10_000_000)).toBeLessThanOrEqual(50 * 100);
    // Far back they lie further apart, and are there still.
    for (const event of [5, 1_234_567, 5_000_000, 8_000_000]) {
      expect(event - latest(store, event)).toBeLessThanOrEqual(1_000 * 100);
      expect(latest(store, event)).toBeGreaterThanOrEqual(0);
    }
  });

  it('are made again where one plays once more, for a step back from there', () => {
    const store = new Checkpoints(1000);
    store.keep(at(0));
    play(store, 0, 20_000_000, 0.3);
    play(store, 3_000_000, 3_100_000, 0.3);
    expect(3_100_000 - latest(store, 3_100_000)).toBeLessThanOrEqual(50 * 100);
  });

  it('of heavy worlds are few, and take a small share of the time', () => {
    const store = new Checkpoints(100_000);
    store.keep(at(0));
    const made = play(store, 0, 20_000_000, 20);
    // Twenty milliseconds each, of two hundred thousand in all.
    expect(made.length * 20).toBeLessThan(0.06 * 200_000);
    const kept = new Set(Array.from({ length: 2000 }, (_, i) => latest(store, i * 10_000)));
    expect(kept.size).toBeLessThanOrEqual(24 + 24 + 1);
  });

  /** Pushes all others out of the recent ones. */
  const age = (store: Checkpoints) => times(1_000, () => store.keepRecent(at(1e9)));

  it.runIf(isLong).each([
    ['are fewer if each holds a megabyte of its own', () => new Uint8Array(1e6), 12, 40],
    [
      'are not fewer if they share it',
      (
        (shared) => () =>
          shared
      )(new Uint8Array(1e6)),
      100,
      200,
    ],
  ])('%s', (_, stateOf, least, most) => {
    const store = new Checkpoints(1);
    for (let event = 0; event < 250; event++) {
      store.isDue(25);
      store.keep({ ...at(event), judgeState: stateOf() });
    }
    age(store);
    const kept = new Set(Array.from({ length: 250 }, (_, event) => latest(store, event)));
    expect(kept.size).toBeGreaterThanOrEqual(least);
    expect(kept.size).toBeLessThanOrEqual(most);
  });

  it('of a part that was executed before are only among the recent ones', () => {
    const store = new Checkpoints(1);
    const [first, again] = [at(10), at(10)];
    for (const checkpoint of [at(0), first, again, at(5)]) if (store.isDue(1_000)) store.keep(checkpoint);
    expect(latest(store, 9)).toBe(5);
    age(store);
    expect(latest(store, 9)).toBe(0);
    expect(store.before({ event: 10, injections: 0 })).toBe(first);
  });

  it('are not much rarer after a single one that was slow', () => {
    const msUntilDue = (costMs: number) => {
      const store = new Checkpoints(1);
      store.keep(at(0), 2);
      store.keep(at(1), costMs);
      return times(1_000, () => store.isDue(1)).indexOf(true);
    };
    expect(msUntilDue(100)).toBeLessThan(2 * msUntilDue(2));
  });

  it('give the latest one, and of two for the same moment the older one', () => {
    const store = new Checkpoints(1);
    const all = [at(5), at(5), at(6)];
    for (const each of all) store.keepRecent(each);
    const found = [4, 5, 6].map((event) => all.indexOf(store.before({ event, injections: 0 }) as Checkpoint));
    expect(found).toEqual([-1, 0, 2]);
  });
});
