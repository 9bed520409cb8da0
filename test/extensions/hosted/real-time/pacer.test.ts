import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Pacer } from '../../../../extensions/hosted/real-time/pacer.ts';
import { test as property } from '../../../support/property.ts';

/** The virtual time after each of these intervals of the wall clock, in milliseconds. */
function pace(intervalsMs: readonly number[]) {
  const pacer = new Pacer();
  let wallMs = 12_345;
  const times = [0, ...intervalsMs].map((ms) => {
    wallMs += ms;
    return pacer.advance(wallMs) / 1000;
  });
  return { times, lag: pacer.explainLag() };
}

const repeat = (count: number, ms: number) => Array(count).fill(ms);

property.prop([fc.array(fc.nat(3000))])('virtual time is never faster than the wall clock', (intervals) => {
  const { times } = pace(intervals);
  expect(times[0]).toBe(0);
  for (const [index, ms] of intervals.entries()) {
    expect(times[index + 1] - times[index]).toBeLessThanOrEqual(ms);
    expect(times[index + 1] - times[index]).toBeGreaterThanOrEqual(Math.min(ms, 1));
  }
});

test('a stall does not use up the timeout of a client', () => {
  expect(pace([5000]).times[1]).toBeLessThan(100);
});

test.each([
  ['short turns', repeat(10_000, 2), null],
  ['a few short stalls', [...repeat(10_000, 2), ...repeat(5, 200)], null],
  ['one long stall', [...repeat(10_000, 2), 2000], 'no message was delivered for 2s'],
  ['turns that are always slow', repeat(100, 100), expect.stringMatching(/of the test took 10s$/)],
])('the lag after %s', (_, intervals, lag) => {
  expect(pace(intervals).lag).toEqual(lag);
});

test('slow turns at the start end a short test at once, but a long one can make up for them', () => {
  const pacer = new Pacer();
  for (let wallMs = 0; wallMs <= 2_000; wallMs += 100) pacer.advance(wallMs);
  expect([5e6, 60e6].map((endUs) => pacer.explainLag(endUs))).toEqual([expect.any(String), null]);
});
