/** Virtual time is an integer number of microseconds. These constants are its units. */

/** A millisecond, in microseconds. */
export const MILLISECOND = 1_000;
/** A second, in microseconds. */
export const SECOND = 1_000_000;
/** A minute, in microseconds. */
export const MINUTE = 60 * SECOND;
/** An hour, in microseconds. */
export const HOUR = 60 * MINUTE;

/** Formats a duration for people: `50ms`, `1.5s`, `3m20s`, `1h0m5s`. */
export function formatDuration(us: number): string {
  if (us < 0) return `-${formatDuration(-us)}`;
  if (us < 0.1) return `${Number(us.toPrecision(2))}us`;
  if (us < MILLISECOND) return `${Number.isInteger(us) ? us : us.toFixed(1)}us`;
  if (us < SECOND) return `${formatThousandths(us / MILLISECOND)}ms`;
  if (us < MINUTE) return `${formatThousandths(us / SECOND)}s`;
  const seconds = us / SECOND;
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor((seconds % 3600) / 60);
  const rest = formatThousandths(seconds % 60);
  if (rest === '60') return formatDuration(Math.round(seconds) * SECOND);
  const tail = rest === '0' && hours === 0 ? '' : `${rest}s`;
  return hours > 0 ? `${hours}h${minutes}m${tail}` : `${minutes}m${tail}`;
}

/** Formats a time for logs and reports; the width is fixed below 100 hours: `00:03:20.000000`. */
export function formatInstant(us: number): string {
  const whole = Math.floor(us / SECOND);
  const pad = (n: number, width: number) => String(n).padStart(width, '0');
  return `${pad(Math.floor(whole / 3600), 2)}:${pad(Math.floor(whole / 60) % 60, 2)}:${pad(whole % 60, 2)}.${pad(us % SECOND, 6)}`;
}

function formatThousandths(value: number): string {
  const thousandths = Math.round(value * 1000);
  // `toFixed` is slow, and its result differs only near a tie.
  return String(Math.abs(value * 1000 - thousandths) < 0.49 ? thousandths / 1000 : Number(value.toFixed(3)));
}
