/** The default times of `fuzz` before 0.10.0. With `within: '1m'`, they left no time for faults. */
import { MINUTE, SECOND } from '../../sim/base/time.ts';
import { durationText, readDuration } from '../../sim/scenario/syntax/raw.ts';
import type { TimeOptions, Times } from './times.ts';

export function chooseTimes({ writes, within = '30s', calm = writes && '30s', duration }: TimeOptions): Times {
  const withinUs = readDuration(within) ?? 0;
  const isShort = calm === undefined && withinUs <= MINUTE;
  const durationUs = isShort ? MINUTE : (readDuration(calm) ?? 0) + withinUs + 30 * SECOND;
  return { within, calm, duration: duration ?? durationText(durationUs) };
}
