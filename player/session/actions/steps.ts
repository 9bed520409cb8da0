/** The action of the keys `)` and `(`. */

import type { IsTimeUp } from '../../clock.ts';
import { HOPS } from '../../pacing/speed.ts';
import { StepPacer } from '../../pacing/step-pacer.ts';
import { compareMoments } from '../../timeline/timeline.ts';
import type { SessionContext } from '../context.ts';
import { findStop, stepInLecture } from './lecture.ts';
import { prolongAtEnd } from './time.ts';
import { stepHeldRequest } from './view.ts';

/** Plays the next step and pauses, or goes back to the previous one. */
export function playStep(context: SessionContext, direction: 1 | -1): void {
  const { driver, follower, pacer, explainer } = context;
  const { pace } = driver;
  if (stepInLecture(context, direction, pacer instanceof StepPacer && pacer.isAvailable)) return;
  // In real time, a request from the list of results is studied on its own.
  const staysHeld = follower.heldAt !== null && follower.own === null && pace.speed.kind !== 'hops';
  if (!(pacer instanceof StepPacer) || !pacer.isAvailable || staysHeld) {
    stepHeldRequest(context, direction);
    return;
  }
  if (direction === pace.direction && pace.steps !== undefined) {
    driver.setPace({ ...pace, steps: pace.steps + 1 });
    return;
  }
  driver.pauseIfPlaying();
  driver.halt();
  explainer.dismiss();
  pacer.takeOver(direction);
  if (direction === 1) prolongAtEnd(context);
  // A step back is made at once. If it would freeze the screen, the driver makes it in slices.
  else if (stepBack(context, () => pacer.isFarBehind)) return;
  const speed = pace.speed.kind === 'hops' ? pace.speed : HOPS;
  driver.setPace({ playing: true, direction, speed, steps: 1, afterwards: driver.pace });
}

/** @returns false if the time is up before the previous step is found. */
export function stepBack(context: SessionContext, isTimeUp: IsTimeUp): boolean {
  const { player, pacer } = context;
  if (!(pacer instanceof StepPacer)) return true;
  const step = pacer.findPrevious(isTimeUp);
  if (step === 'busy') return false;
  const stop = findStop(context, -1)?.moment ?? step;
  const previous = compareMoments(stop, step) > 0 ? stop : step;
  player.goToPosition(player.timeline, previous, previous.timeUs);
  // The next key counts from this step, however soon it comes.
  player.finishSeek();
  return true;
}
