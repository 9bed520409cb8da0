import type { OperationRecord, World } from '../contract/world.ts';
import type { HistoryEntry } from './model.ts';

/** A world, as the source of the order of its operations. */
export type OperationClock = Pick<World, 'logicalSpan'>;

/**
 * The start and the end of an operation, as numbers to compare with those of others. A run has a
 * logical clock for this, because a closed-loop client begins an operation in the microsecond in
 * which its last one ends. In any other world, equal times are concurrent.
 * @param record an object from `world.ended()` or `world.pending()`, not a copy.
 */
export function spanOf(
  record: Pick<OperationRecord, 'id' | 'startUs' | 'endUs'>,
  clock: OperationClock,
): Pick<HistoryEntry<unknown, unknown>, 'start' | 'end'> {
  return clock.logicalSpan?.(record) ?? { start: record.startUs, end: record.endUs };
}
