/** The times in an explanation. */

import { exactSeconds } from '../../base/format.ts';
import { formatDuration, MINUTE } from '../../base/time.ts';

export type FormatTime = (us: number) => string;

/** Rounds as usual, but gives all digits to those of these times that would look the same. */
export function timeFormatFor(times: readonly number[]): FormatTime {
  const rounded = [...new Set(times)].map(formatDuration);
  const ambiguous = new Set(rounded.filter((text, index) => rounded.indexOf(text) !== index));
  return (us) => (ambiguous.has(formatDuration(us)) ? formatExactTime(us) : formatDuration(us));
}

function formatExactTime(us: number): string {
  const minutes = us < MINUTE ? '' : formatDuration(us - (us % MINUTE)).replace(/0s$/, '');
  return minutes + exactSeconds(us % MINUTE);
}
