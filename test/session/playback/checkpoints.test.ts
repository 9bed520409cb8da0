import { describe, expect, it } from 'vitest';
import { Checkpoints } from '../../../session/playback/checkpoints.ts';
import type { Checkpoint } from '../../../sim/index.ts';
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
});

it('is made after 25 ms of work, or thirty times as long as the last one took, but never more than 200 ms', () => {
  const made = (costMs: number, weight = 1000) =>
    play(new Checkpoints(weight), 0, 200_000, costMs).slice(0, 6).join(' ');
  expect([made(0), made(0.3), made(1), made(3), made(20), made(0, 1_000_000)]).toMatchInlineSnapshot(`
    [
      "2400 4900 7400 9900 12400 14900",
      "2400 4900 7400 9900 12400 14900",
      "2400 5400 8400 11400 14400 17400",
      "2400 11400 20400 29400 38400 47400",
      "2400 22400 42400 62400 82400 102400",
      "2400 4900 7400 9900 12400 14900",
    ]
  `);
  const store = new Checkpoints(100_000);
  play(store, 0, 1_000_000, 0);
  const kept = new Set(Array.from({ length: 10_001 }, (_, i) => latest(store, i * 100)));
  expect([...kept].join(' ')).toMatchInlineSnapshot(
    `"-1 2400 82400 162400 242400 322400 402400 482400 562400 642400 722400 802400 882400 942400 944900 947400 949900 952400 954900 957400 959900 962400 964900 967400 969900 972400 974900 977400 979900 982400 984900 987400 989900 992400 994900 997400 999900"`,
  );
});

describe('checkpoints', () => {
  const at = (events: number) => ({ events, injections: { manual: [] } }) as unknown as Checkpoint;
  const latest = (store: Checkpoints, event: number) => store.before({ event, injections: 0 })?.events;
  /** Pushes all others out of the recent ones. */
  const age = (store: Checkpoints) => times(24, () => store.keepRecent(at(1e9)));

  it.each([
    [1, 200],
    [2_000, 100],
    [1e6, 24],
  ])('of a run with a weight of %i are thinned out when they are more than %i', (weight, most) => {
    const found = [most, most + 1].map((count) => {
      const store = new Checkpoints(weight);
      for (let event = 0; event < count; event++) if (store.isDue(25)) store.keep(at(event));
      age(store);
      return latest(store, 1);
    });
    expect(found).toEqual([1, 0]);
  });

  it('of a part that was executed before are only among the recent ones', () => {
    const store = new Checkpoints(1);
    const [first, again] = [at(10), at(10)];
    for (const checkpoint of [at(0), first, again, at(5)]) if (store.isDue(25)) store.keep(checkpoint);
    expect(latest(store, 9)).toBe(5);
    age(store);
    expect(latest(store, 9)).toBe(0);
    expect(store.before({ event: 10, injections: 0 })).toBe(first);
  });

  it('come later by at most half if one was slow', () => {
    const store = new Checkpoints(1);
    store.keep(at(0), 2);
    store.keep(at(1), 100);
    expect([store.isDue(89), store.isDue(1)]).toEqual([false, true]);
  });
});

describe('checkpoints', () => {
  const at = (events: number) => ({ events, injections: { manual: [] } }) as unknown as Checkpoint;

  it('give the latest one, and of two for the same moment the older one', () => {
    const store = new Checkpoints(1);
    const all = [at(5), at(5), at(6)];
    for (const each of all) store.keepRecent(each);
    const found = [4, 5, 6].map((event) => all.indexOf(store.before({ event, injections: 0 }) as Checkpoint));
    expect(found).toEqual([-1, 0, 2]);
  });
});
