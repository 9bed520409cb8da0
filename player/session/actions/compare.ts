/** The action `compare`. Its work runs in slices of time, and its progress and result are the session's alert. */

import { type Comparison, compareTimelines } from '../../branch-comparison/compare.ts';
import type { IsTimeUp } from '../../clock.ts';
import { includesChanges } from '../../timeline/timeline.ts';
import type { SessionContext } from '../context.ts';

export function compare(context: SessionContext, id: number): void {
  const { driver, player, feedback, options } = context;
  const { timeline, timelines } = player;
  const other = timelines.find((each) => each.id === (id === timeline.id ? timeline.parent : id));
  if (other === undefined) {
    feedback.notify('There is no branch to compare with.');
    return;
  }
  driver.pauseIfPlaying();
  driver.halt();
  // The summary says what the changes of the second timeline did.
  const [a, b] = includesChanges(other, timeline) ? [timeline, other] : [other, timeline];
  const { plan, limitUs } = options;
  const work = compareTimelines(a, b, {
    plan,
    limitUs,
    untilUs: findSpoilerUs(context),
  });
  let shown: Comparison | undefined;
  const runSlice = (isTimeUp: IsTimeUp) => {
    let latest = work.next().value as Comparison;
    while (latest.difference === null && !isTimeUp()) latest = work.next().value as Comparison;
    if (latest !== shown) {
      feedback.alert = { kind: 'difference', ...latest };
      driver.wake();
    }
    shown = latest;
    const { alert } = feedback;
    // The next action removes the alert, and so ends the work.
    if (latest.difference === null) driver.defer(() => feedback.alert === alert && runSlice(driver.startSlice()));
  };
  runSlice(() => true);
}

/** The rest of a lesson, or of a part of a lecture, has the answers to its questions. */
function findSpoilerUs({ player, recordings }: SessionContext): number {
  const { nowUs } = player.simulation;
  const part = recordings?.remainingParts.find(({ timeline }) => timeline === player.timeline);
  return part !== undefined && part.bookmarks.length > 0 && part.end.timeUs > nowUs ? nowUs : Infinity;
}
