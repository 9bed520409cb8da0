/** What the report says about each entry of `faults` and `script`. */
import type { Address, Kinded } from '../../contract/protocol-types.ts';
import type { FaultRate, TimedAction } from '../../scenario/plan.ts';

/** How often a fault fired, and what it changed. A fault that changed nothing tested nothing. */
export interface FaultTally {
  readonly label: string;
  readonly line: number | null;
  /** False for operations and steps. */
  readonly isFault: boolean;
  /** How often it fired. The name is that of the report's JSON key. */
  struck: number;
  /** Processes, hosts or messages that it changed. */
  changed: number;
  /**
   * The last injection cut or degraded links, or armed an aimed fault. That counts as a change
   * only once it affects a message or a process.
   */
  lasts: boolean;
  /** Why the last injection changed nothing, or null. */
  why: string | null;
  /** The last reason why it could not be carried out. Missing if it was always possible, or only needless. */
  obstacle?: Obstacle;
  /** The ends of the first packet that passed its cut, because they share a host. */
  spared?: readonly [from: Address, to: Address];
  /** The external processes that exchanged messages with a side of its cut. Replaced, not changed. */
  bridges?: readonly Address[];
  /** The processes that the last injection hit, if it drew them or named only their hosts. */
  targets?: readonly Address[];
  /** The roles among which its `any` has drawn, and whether it has ever drawn them. Missing in a system with one role. */
  drawnRoles?: Readonly<Record<string, boolean>>;
  /** The message that `lose` has dropped. */
  lost?: { readonly from: Address; readonly to: Address; readonly message: Kinded };
}

export interface Obstacle {
  readonly why: string;
  /** A request has found no process to accept it, and counts as unserved. */
  readonly isUnserved?: boolean;
  /** The process was not ready or had shut itself down, so the system is to blame, and not the scenario. */
  readonly isRefusal?: boolean;
}

export const NO_MATCH = 'no process matches';

export function createTally({ label, place, action }: TimedAction | FaultRate): FaultTally {
  const isFault = action.kind !== 'operation';
  return { label, line: place?.line ?? null, isFault, struck: 0, changed: 0, lasts: false, why: null };
}

/** The action was needless. */
export function noteNoChange(tally: FaultTally, why: string): false {
  tally.why = why;
  return false;
}

/** The action could not be carried out. If it changes nothing, the run is undecided. */
export function noteImpossible(tally: FaultTally, why: string, details: Omit<Obstacle, 'why'> = {}): false {
  tally.obstacle = { why, ...details };
  return noteNoChange(tally, why);
}
