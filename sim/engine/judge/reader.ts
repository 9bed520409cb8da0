import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { OperationRecord } from '../../contract/world.ts';
import { type DeadlineOrigins, settledFromUs } from '../../scenario/deadlines.ts';
import type { Requirement } from '../../scenario/plan.ts';

/** What a check has read besides states: a set of the following bits. */
export type WorldReads = number;
export const OPERATIONS = 1;
export const MESSAGES = 2;
export const TIME = 4;
/** It has called `resultsOf`; and one of the operations that it has selected had a result. */
export const SELECTION = 8;
export const RESULTS = 16;

/** The operations whose results a property gets from `resultsOf`. */
export interface ResultWindow {
  /** They have begun at this time or later. A fault may move it. */
  fromUs(): number;
  /** Whether that time is a deadline, as under `eventually` in `fuzz`. */
  readonly isAfterDeadline: boolean;
}

export const WHOLE_RUN: ResultWindow = { fromUs: () => 0, isAfterDeadline: false };

/** The expectations of a property share one check, so it gets the results that any of them is about. */
export function createResultWindow(requirements: readonly Requirement[], origins: DeadlineOrigins): ResultWindow {
  if (requirements.length === 0 || requirements.some(({ kind }) => kind === 'eventually')) return WHOLE_RUN;
  return {
    fromUs: () => Math.min(...requirements.map((each) => settledFromUs(each, origins))),
    isAfterDeadline: requirements.every(({ kind }) => kind === 'stable'),
  };
}

/**
 * Code that reads the operations of a run, such as one property. Each reader has its own list of the
 * ended ones, so `world.ended().pop()` in one property hides nothing from another. The list grows
 * with the history, because a copy for each call would make an incremental check quadratic.
 */
export class Reader<P extends ProtocolTypes> {
  readonly window: ResultWindow;
  /** What it has read since this was last cleared. */
  reads: WorldReads = 0;
  /** Whether it has used a local check, whose results the engine keeps by itself. */
  hasLocalChecks = false;
  private list: OperationRecord<P>[] = [];
  /** The length of the list when it was last handed out. */
  private length = 0;

  constructor(window = WHOLE_RUN) {
    this.window = window;
  }

  /** The reader's list of these records. It is rebuilt after a rewind, or if the reader has changed its end. */
  readEnded(ended: readonly OperationRecord<P>[]): readonly OperationRecord<P>[] {
    if (!this.isPrefixOf(ended)) this.list = [];
    for (let i = this.list.length; i < ended.length; i++) this.list.push(ended[i]);
    this.length = ended.length;
    return this.list;
  }

  private isPrefixOf(ended: readonly OperationRecord<P>[]): boolean {
    const { list, length } = this;
    if (list.length !== length || length > ended.length) return false;
    return length === 0 || list[length - 1] === ended[length - 1];
  }
}
