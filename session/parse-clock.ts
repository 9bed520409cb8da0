/** Reads a time as both UIs show it, such as `3:20` or `1:03:20.5`; null for any other text. */
export function parseClock(text: string): number | null {
  const [, hours = '0', minutes, seconds] = /^(?:(\d+):)?(\d+):(\d\d(?:\.\d+)?)$/.exec(text) ?? [];
  if (minutes === undefined || seconds === undefined) return null;
  return Math.round((Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1e6);
}
