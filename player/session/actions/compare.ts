/** The action `compare`. Its work runs in slices of time, and its progress and result are the session's alert. */

import { type Comparison, compareTimelines } from '../../branch-comparison/compare.ts';
import type { IsTimeUp } from '../../clock.ts';
import { includesChanges, listChanges, type Timeline } from '../../timeline/timeline.ts';
import type { SessionContext } from '../context.ts';

export function compare(context: SessionContext, id: number): void {
  const { driver, player, feedback, options } = context;
  const { timeline, timelines } = player;
  const other = id === timeline.id ? findBaseline(context) : timelines.find((each) => each.id === id);
  if (other === undefined) {
    feedback.notify('There is no branch to compare with.');
    return;
  }
  driver.pauseIfPlaying();
  driver.halt();
  // The summary says what the changes of the second timeline did.
  const moreEdits = listChanges(other).length - listChanges(timeline).length;
  const isOtherSecond = other.edited === timeline.edited ? includesChanges(other, timeline) : moreEdits > 0;
  const [a, b] = isOtherSecond ? [timeline, other] : [other, timeline];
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

/**
 * The parent of the current timeline. If the user has edited the scenario several times, it is the run
 * before the first edit, so that the last one does not get the credit for all.
 */
export function findBaseline({ player, recordings }: SessionContext): Timeline | undefined {
  const findParent = ({ parent }: Timeline) => player.timelines.find(({ id }) => id === parent);
  const isPlayed = (timeline: Timeline) => recordings?.remainingParts.some((part) => part.timeline === timeline);
  let baseline = findParent(player.timeline);
  if (baseline?.edited === player.timeline.edited) return baseline;
  while (baseline?.edited !== undefined && !isPlayed(baseline)) baseline = findParent(baseline);
  return baseline;
}

/** The rest of a lesson, or of a part of a lecture, has the answers to its questions. */
function findSpoilerUs({ player, recordings }: SessionContext): number {
  const { nowUs } = player.simulation;
  const part = recordings?.remainingParts.find(({ timeline }) => timeline === player.timeline);
  return part !== undefined && part.bookmarks.length > 0 && part.end.timeUs > nowUs ? nowUs : Infinity;
}
