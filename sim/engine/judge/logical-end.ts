import { FieldCarrier } from '../../base/field-carrier.ts';

/**
 * The end of an operation on a logical clock, on which each operation starts at its id. The field
 * is hidden, because programs print and compare records.
 */
export class LogicalEnd extends FieldCarrier {
  #end = 0;

  /**
   * The end lies between the last id and the next one, and its fraction grows with each end.
   * @param ends how many operations have ended, including this one.
   */
  static set(record: object, nextId: number, ends: number): void {
    new LogicalEnd(record).#end = nextId - 1 / (1 + ends);
  }

  /** Null for a pending operation. */
  static get(record: object): number | null {
    return #end in record ? record.#end : null;
  }
}
