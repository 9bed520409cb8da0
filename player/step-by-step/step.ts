/** A step is a moment of a run that an audience should see: a hop, a fault, a change or an ending. */
import type { StateChange } from '../../sim/contract/describe.ts';
import type { OperationId } from '../../sim/index.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import type { Moment } from '../timeline/timeline.ts';
import type { Ending } from './ending.ts';

/** A larger network has only a few changes of each second among its steps. */
export const MAX_NODES_WITH_ALL_CHANGES = 40;

export type PlaybackStep = RequestStep | RepairStep;

interface StepBase extends Moment {
  /** The message that arrives in this step. */
  readonly arrival?: Pick<LogEntry, 'sequence' | 'bornUs'> | undefined;
}

export interface RequestStep extends StepBase {
  /** `result` is the last step. For a request that returns at once and goes on, that is its last hop. */
  readonly kind: 'request' | 'hop' | 'result';
  readonly request: OperationId;
  readonly isInjected: boolean;
}

export interface RepairStep extends StepBase {
  readonly kind: 'fault' | 'change' | 'ending';
  readonly repair: Repair;
  /** Only for the kind `ending`. */
  readonly ending?: Ending;
}

/** The changes that are listed together. The lists grow as the hidden run goes ahead. */
export interface Repair {
  /** Null for changes in the background. */
  readonly cause: Cause | null;
  /** The faults since the last recovery, up to and including the cause. */
  readonly faults: readonly Cause[];
  readonly changes: Change[];
  /** The events of the changes and of the churn that are left out. */
  readonly omitted: number[];
}

/** A fault, the end of a fault, or a change of the membership. */
export interface Cause {
  readonly text: string;
  readonly timeUs: number;
  readonly isFault: boolean;
  readonly isChurn: boolean;
}

export interface Change extends StateChange {
  /** The message, timer or failed request that causes the change. */
  readonly entry: LogEntry;
}

export function createRepair(): Repair {
  return { cause: null, faults: [], changes: [], omitted: [] };
}
