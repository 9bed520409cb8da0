/**
 * Limits for scenarios. Larger values could fill the memory or block Ctrl-C, because each of them
 * takes effect within one event, or before the first.
 */

/** Characters of a scenario's text, without its `data`. */
export const MAX_TEXT_LENGTH = 1_048_576;

/** Characters of its `data`. A matrix of 1,740 hosts has 20 million. */
export const MAX_DATA_LENGTH = 64 * 1_048_576;

/** Processes at the start. */
export const MAX_NODES = 10_000_000;

/** Processes in one `join`. Some systems search all processes for each of them. */
export const MAX_JOINS = 1_000;

/** The size of a group that `scale` can ask for. */
export const MAX_GROUP = 100_000;

/** Samples in a run, or periodic checks of properties. */
export const MAX_SAMPLES = 100_000;

/** Periods of a time series at exact times. */
export const MAX_PERIODS = 10_000;

/** Whether a text has more than the allowed length, before or after `data:`. */
export function isTooLong(text: string): boolean {
  if (text.length <= MAX_TEXT_LENGTH) return false;
  const data = text.search(/^ *data:/m);
  return data < 0 || data > MAX_TEXT_LENGTH || text.length - data > MAX_DATA_LENGTH;
}
