import { expect, test } from 'vitest';
import { FrameRate, type Load } from '../../../player/pacing/frame-rate.ts';

/** Ten seconds at full speed, in slices of a millisecond. */
function playAtFullSpeed(costMs: number, load: Load = 'saturated') {
  const rate = new FrameRate();
  let [nowMs, frames] = [0, 0];
  const draw = () => {
    nowMs += costMs;
    frames++;
  };
  for (; nowMs < 10_000; nowMs++) {
    rate.isWanted = true;
    rate.drawIfDue(load, () => nowMs, draw);
  }
  return { perSecond: frames / 10, share: (frames * costMs) / nowMs };
}

test.each([0, 5, 30])('at full speed, frames of %i ms come at least eight times a second', (costMs) => {
  expect(playAtFullSpeed(costMs).perSecond).toBeGreaterThanOrEqual(8);
});

test.each([20, 40, 70])('frames of %i ms leave most of the time to the run', (costMs) => {
  expect(playAtFullSpeed(costMs).share).toBeLessThan(0.3);
});

test('a seek shows its progress two to four times a second, even if frames are cheap', () => {
  const { perSecond } = playAtFullSpeed(1, 'seeking');
  expect(perSecond).toBeGreaterThan(2);
  expect(perSecond).toBeLessThan(4);
});

test('however slow frames are, there are two in a second', () => {
  expect(playAtFullSpeed(300).perSecond).toBeGreaterThan(2);
});
