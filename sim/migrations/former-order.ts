/** Before 0.23.0, participants whose names are whole numbers came first, in ascending order. */

import { ASCENDING, PLACE } from '../scenario/syntax/participant-order.ts';
import { asRawMap } from '../scenario/syntax/raw.ts';
import { mapOverrides, readScenario, type StoredRuns } from './overrides.ts';
import { isEarlier } from './releases.ts';

export const FIRST_WITH_WRITTEN_ORDER = '0.23.0';

export function withFormerOrder<T extends StoredRuns>(stored: T): T {
  if (stored.engine === '' || !isEarlier(stored.engine, FIRST_WITH_WRITTEN_ORDER)) return stored;
  return mapOverrides(stored, (text, own) => {
    const participants = Object.values(asRawMap(readScenario(text, own).participants));
    return participants.some((keys) => PLACE in asRawMap(keys)) ? [...own, ASCENDING] : own;
  });
}
