/** Reads a time as both UIs show it, such as `3:20` or `1:03:20.5`; null for any other text. */
export function parseClock(text: string): number | null {
  const [, hours = '0', minutes, seconds] = /^(?:(\d+):)?(\d+):(\d\d(?:\.\d+)?)$/.exec(text) ?? [];
  if (minutes === undefined || seconds === undefined) return null;
  return Math.round((Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1e6);
}

/**
 * The dashboard's clock truncates to milliseconds, so it shows a step at 785.605 ms as 0.785. A time
 * with exactly three decimals therefore stands for its whole millisecond.
 * @returns how much later than the written time the step may be.
 */
export function truncatedUs(text: string): number {
  return /\.\d{3}s?$/.test(text) ? 999 : 0;
}
