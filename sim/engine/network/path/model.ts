import type { Selector } from '../../../scenario/plan.ts';
import type { DropReason } from '../../measure/counters.ts';

/**
 * A part of the network that a run has only if its scenario asks for it: places of hosts, access
 * lines, bursts of losses, NAT. Models know hosts by number: 0, 1, 2, …
 */
export interface PathModel {
  /**
   * The host has a new process. What the model notes about the host belongs to its snapshot.
   * @param isIn whether a selector includes a process of this host.
   */
  place?(host: number, isIn: (who: Selector) => boolean): void;
  /** What happens to a packet that is sent now: its extra delay, or why it is dropped. */
  send(from: number, to: number, bytes: number, nowUs: number): number | DropReason;
  /** Only for a model with a state that changes in a run. */
  snapshot?(): unknown;
  restore?(state: unknown): void;
}

/** The number of a link, for maps: a text would be slow. */
export function linkKey(from: number, to: number): number {
  return from * 0x400_0000 + to;
}
