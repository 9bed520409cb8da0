import type { Address } from '../../../contract/protocol-types.ts';
import type { SnapshotOf } from '../../part.ts';
import type { ProcessRecord } from '../../processes/process-record.ts';

/** Numbers the hosts from 0, in the order of their first processes. */
export class HostNumbers {
  private numbers: number[] = [];
  /** `counts[n]`: how many hosts the first n processes have. */
  private counts = [0];

  /** Adds the next process. */
  add({ address, hostRecord }: ProcessRecord): number {
    const [first] = hostRecord.processes;
    const known = this.counts[address];
    this.numbers[address] = first === address ? known : this.numbers[first];
    this.counts[address + 1] = first === address ? known + 1 : known;
    return this.numbers[address];
  }

  of(address: Address): number {
    return this.numbers[address];
  }

  snapshot() {
    return { numbers: this.numbers.slice(), counts: this.counts.slice() };
  }

  restore({ numbers, counts }: SnapshotOf<HostNumbers>): void {
    this.numbers = numbers.slice();
    this.counts = counts.slice();
  }
}
