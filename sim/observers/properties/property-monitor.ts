/** What the checks of one property have found, as immutable data for reports and checkpoints. */
import { mapValues } from '../../base/collections.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Violation } from '../../contract/violation.ts';
import type { World } from '../../contract/world.ts';
import type { RunView } from '../../engine/run-view.ts';

/** A violation when it was first observed, with the states of its processes. */
export interface ObservedViolation {
  readonly timeUs: number;
  /** The number of the last event before the check. */
  readonly event: number;
  readonly violation: Violation;
  readonly states: readonly { readonly address: Address; readonly name: string; readonly state: unknown }[];
}

/** A period in which a property was true; the end is null while it lasts. */
export interface Interval {
  readonly fromUs: number;
  readonly untilUs: number | null;
}

/** The results for one property so far. */
export interface PropertyMonitor {
  readonly name: string;
  /** Null before the first check that did not give up. */
  readonly holds: boolean | null;
  /** When `holds` last changed. */
  readonly sinceUs: number;
  /** How often something happened that could affect it, even if the last result was reused. */
  readonly checks: number;
  /** The time of the last check. */
  readonly checkedUs: number;
  readonly everHeld: boolean;
  /** The first time that it was false, including the start of the run. */
  readonly firstViolation: ObservedViolation | null;
  /** The first time that it became false after it had been true. */
  readonly firstBreak: ObservedViolation | null;
  /** The last time that this happened. */
  readonly lastBreak: ObservedViolation | null;
  readonly lastViolation: Violation | null;
  /**
   * For each expectation whose window or deadline has been reached: the first violation
   * since then, or null. Keeping all violations would keep old states without limit.
   */
  readonly firstInWindow?: Readonly<Record<string, ObservedViolation | null>>;
  /** The periods in which it was true; the last one is open if it is true now. */
  readonly trueIntervals: readonly Interval[];
  /**
   * When the check gave up, and why. Only what was seen before is certain. Null if it never did.
   */
  readonly gaveUp: { readonly timeUs: number; readonly message: string } | null;
  /** Why it proves nothing that the property was true: the run lacks what would test it. */
  readonly untested?: string;
  /** See `Property`. */
  readonly untestedSinceUs?: number | undefined;
  /** There if it checks the results of the operations after its deadline, with `resultsOf`. */
  readonly readsResults?: true;
  /** For a property with its own time limit: until then, it is true in any case. */
  readonly expiryUs?: number;
  /** The length of that limit; see `TimeLimit`. */
  readonly timeLimit?: {
    readonly us: number;
    readonly exactProperty: string | undefined;
    /** Whether the exact property cannot decide an `eventually` deadline, which then passes without it. */
    readonly excusesEventually?: boolean;
  };
  /** The exact property, if the deadline is shorter than the limit. Then the two fields above are missing. */
  readonly decidedBy?: string;
}

export function createMonitor(name: string): PropertyMonitor {
  return {
    name,
    holds: null,
    sinceUs: 0,
    checks: 0,
    checkedUs: 0,
    everHeld: false,
    firstViolation: null,
    firstBreak: null,
    lastBreak: null,
    lastViolation: null,
    trueIntervals: [],
    gaveUp: null,
  };
}

/** The property has become true or false, or its check has given up for the first time. */
export function applyResult<P extends ProtocolTypes>(
  monitor: PropertyMonitor,
  violation: Violation | null,
  { world, events, nowUs }: RunView<P>,
): PropertyMonitor {
  if (violation?.gaveUp === true) return { ...monitor, gaveUp: { timeUs: nowUs, message: violation.message } };
  const holds = violation === null;
  const observed = violation === null ? null : withStates(violation, world, events);
  const broke = monitor.everHeld ? observed : null;
  return {
    ...monitor,
    holds,
    sinceUs: nowUs,
    everHeld: monitor.everHeld || holds,
    firstViolation: monitor.firstViolation ?? observed,
    firstBreak: monitor.firstBreak ?? broke,
    lastBreak: broke ?? monitor.lastBreak,
    ...(monitor.firstInWindow && { firstInWindow: mapValues(monitor.firstInWindow, (first) => first ?? observed) }),
  };
}

/** The violation at that time. The monitor keeps those that can decide an expectation. */
export function violationAt(monitor: PropertyMonitor, timeUs: number): ObservedViolation | null {
  const { firstViolation, firstBreak, firstInWindow = {}, lastBreak } = monitor;
  const kept = [firstViolation, firstBreak, ...Object.values(firstInWindow), lastBreak];
  return kept.find((observed) => observed?.timeUs === timeUs) ?? null;
}

/** Null unless the property is false now. */
export function currentViolation<P extends ProtocolTypes>(
  { holds, lastViolation }: PropertyMonitor,
  { world, events }: { readonly world: World<P>; readonly events: number },
): ObservedViolation | null {
  return holds === false && lastViolation !== null ? withStates(lastViolation, world, events) : null;
}

function withStates<P extends ProtocolTypes>(violation: Violation, world: World<P>, event: number): ObservedViolation {
  const states = violation.processes.map((address) => {
    const { name, state } = world.process(address);
    return { address, name, state };
  });
  return { timeUs: world.nowUs, event, violation, states };
}
