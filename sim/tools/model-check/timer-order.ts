/**
 * The order in which the timers and request timeouts of one process can expire.
 *
 * The model has no clock, and any time may pass between two steps, as in a pause. But a process
 * always gets its timers in the order of their due times, and of equal ones the older first. So the
 * model keeps upper bounds on the differences of due times: a *difference bound matrix* (Dill 1989).
 */
import type { RequestId } from '../../contract/protocol-types.ts';

/** A timer, or the timeout of a request. */
export interface Countdown {
  readonly name: string;
  /** The most time until it is due. */
  readonly leftUs: number;
  /**
   * The most by which it is due after each other countdown, plus `YOUNGER` if it was set after that
   * one. It lacks those without such a limit, and those that the bounds do not let expire.
   */
  readonly lagsUs: Readonly<Record<string, number>>;
}

/** Delays are whole microseconds, so this breaks only ties. */
const YOUNGER = 0.5;

/** The delays that a step has asked for, by name, in the order in which it did. */
export type Delays = ReadonlyMap<string, number>;

export const timerName = (kind: string, id: number) => `${kind} ${id}`;
export const timeoutName = (id: RequestId) => `#${id}`;

/** Whether no other countdown of the process is certainly due before this one. */
export function canBeNext(name: string, countdowns: readonly Countdown[]): boolean {
  return countdowns.every((other) => !isBefore(other, name));
}

export function isBefore({ lagsUs }: Countdown, name: string): boolean {
  return lagsUs[name] <= 0;
}

/** What follows from an expiry: that countdown was due no later than now, and than any other. */
export function afterExpiry(countdowns: readonly Countdown[], expired: string): readonly Countdown[] {
  const rest = countdowns.filter(({ name }) => name !== expired);
  // An older countdown would have won a tie.
  const findLagViaUs = ({ name, lagsUs }: Countdown, other: string) =>
    (Number.isInteger(lagsUs[expired]) ? -1 : 0) + (name === other ? 0 : Math.floor(lagsUs[other] ?? Infinity));
  return rest.map(({ name, leftUs, lagsUs }) => {
    const afterExpiredUs = Math.floor(lagsUs[expired] ?? Infinity);
    const tighten = (other: string) => {
      const lagUs = lagsUs[other] ?? Infinity;
      const expiredLagUs = Math.min(...rest.map((each) => findLagViaUs(each, other)));
      return Math.min(lagUs, afterExpiredUs + expiredLagUs + (Number.isInteger(lagUs) ? 0 : YOUNGER));
    };
    const others = rest.map((other) => other.name).filter((other) => other !== name);
    return { name, leftUs: Math.min(leftUs, afterExpiredUs), lagsUs: tabulate(others, tighten) };
  });
}

/** A countdown that is pending after a step. */
export interface Pending {
  readonly name: string;
  /** False if the bounds rule that out. Leaving out the lags behind it saves states. */
  readonly canExpire: boolean;
}

/**
 * The countdowns after a step.
 * @param pending in an order that does not depend on the path.
 * @param cases the delays of this step, and then those that it has with other random draws.
 */
export function afterStep(
  countdowns: readonly Countdown[],
  pending: readonly Pending[],
  cases: readonly Delays[],
): readonly Countdown[] {
  const fresh = [...(cases[0]?.keys() ?? [])];
  const listDelays = (name: string) => cases.flatMap((delays) => delays.get(name) ?? []);
  const listDifferences = (one: string, other: string) =>
    cases.map((delays) => Number(delays.get(one)) - Number(delays.get(other))).filter((us) => !Number.isNaN(us));
  return pending.map(({ name }) => {
    const old = fresh.includes(name) ? undefined : countdowns.find((each) => each.name === name);
    const findLagUs = (other: string) => {
      if (!fresh.includes(other)) return old?.lagsUs[other] ?? Infinity;
      if (old !== undefined) return old.leftUs - Math.min(...listDelays(other));
      return Math.max(...listDifferences(name, other)) + (fresh.indexOf(name) > fresh.indexOf(other) ? YOUNGER : 0);
    };
    const others = pending.filter((other) => other.canExpire && other.name !== name).map((other) => other.name);
    return { name, leftUs: old?.leftUs ?? Math.max(...listDelays(name)), lagsUs: tabulate(others, findLagUs) };
  });
}

function tabulate(names: readonly string[], findLagUs: (name: string) => number): Countdown['lagsUs'] {
  const lagsUs: Record<string, number> = {};
  for (const name of names) {
    const lagUs = findLagUs(name);
    if (lagUs < Infinity) lagsUs[name] = lagUs;
  }
  return lagsUs;
}
