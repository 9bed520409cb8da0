/**
 * An operation may be queued, during a pause, a slow write or a service. By its turn, the process may
 * no longer accept it, so `issuable` is tested again. The operation then waits while the process is
 * busy with an earlier one. If nothing is left to wait for, it is aborted.
 */
import type { OperationInput } from '../../contract/input.ts';
import type { OperationSpec } from '../../contract/operation-spec.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';
import type { ProcessRecord } from '../processes/process-record.ts';

export class WaitingOperations<P extends ProtocolTypes> extends EnginePart<P> {
  /** The definitions of queued operations. An entry never changes, so checkpoints need no copy. */
  private readonly specs = new WeakMap<OperationInput<P>, OperationSpec<P>>();
  /** By process, in order of their ids. A list is never empty. It is replaced, not changed. */
  private waiting = new Map<Address, readonly OperationInput<P>[]>();

  get isUsed(): boolean {
    return this.waiting.size > 0;
  }

  onQueued(input: OperationInput<P>, spec: OperationSpec<P>): void {
    this.specs.set(input, spec);
  }

  /** It is the turn of a queued operation. @returns whether the process may get it now. */
  admit(process: ProcessRecord<P>, input: OperationInput<P>): boolean {
    if (this.isIssuable(process, input)) return true;
    // A step of a script has no client who could wait.
    if (input.id < 0) return false;
    const others = this.waiting.get(process.address) ?? [];
    this.waiting.set(process.address, others.toSpliced(others.findLastIndex(({ id }) => id < input.id) + 1, 0, input));
    return false;
  }

  /** After a step: returns the first waiting operation to the front of the queue, if the process now accepts it. */
  release(process: ProcessRecord<P>): void {
    const { history, operations, lifecycle } = this.engine;
    // The step is not over before its write is.
    while (process.write === null && this.waiting.has(process.address)) {
      const all = this.waiting.get(process.address) as readonly OperationInput<P>[];
      const isIssuable = this.isIssuable(process, all[0]);
      if (!isIssuable && history.findFirstPending(process.address) !== all[0].id) return;
      if (all.length > 1) this.waiting.set(process.address, all.slice(1));
      else this.waiting.delete(process.address);
      if (isIssuable) {
        lifecycle.holdFirst(process, all[0]);
        return;
      }
      operations.abortOne(all[0].id);
    }
  }

  /** The process has ended. */
  clear(address: Address): void {
    this.waiting.delete(address);
  }

  private isIssuable(process: ProcessRecord<P>, input: OperationInput<P>): boolean {
    return this.specs.get(input)?.issuable?.(process) !== false;
  }

  snapshot() {
    return [...this.waiting];
  }

  restore(saved: SnapshotOf<WaitingOperations<P>>): void {
    this.waiting = new Map(saved);
  }
}
