/** The notice for a recording whose run is not the one that its author saw. */
import { formatDuration } from '../base/time.ts';
import type { EarlierRun } from './recording.ts';

export function describeEarlierRun({ release, sameUntilUs, skipped, endedUs }: EarlierRun): string {
  const time = formatDuration(sameUntilUs);
  const since = sameUntilUs === 0 ? 'from the start' : `after ${time}`;
  const difference =
    endedUs === undefined
      ? `Today's run differs ${since}, so notes and answers may no longer fit.`
      : `Only its first ${time} of ${formatDuration(endedUs)} fit today's code, and are played. "replay --no-tui" lists all that it stores.`;
  const omissions = skipped.length === 0 ? [] : [`Not repeated: ${skipped.join(', ')}.`];
  return [`Made with release ${release}.`, difference, ...omissions].join(' ');
}
