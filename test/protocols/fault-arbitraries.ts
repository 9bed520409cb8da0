// Faults for fast-check to generate. Each one hits peers named n0, n1, …, starts at a whole second,
// and is over by `endUs`.

import fc from 'fast-check';
import { type Action, SECOND, type Selector } from '../../sim/index.ts';
import { at, named, REST } from '../support/protocols/runs.ts';

export type Fault = ReturnType<typeof at>;

export interface FaultPhase {
  /** How many peers the run starts with. */
  readonly nodes: number;
  readonly endUs: number;
}

const seconds = (min: number, max: number) => fc.integer({ min, max }).map((count) => count * SECOND);
const percent = (min: number, max: number) => fc.integer({ min, max }).map((count) => count / 100);
const anyPeer = ({ nodes }: FaultPhase) => fc.nat(nodes - 1).map((index) => named(`n${index}`));

/** @param action gets the fault's duration. */
function timed({ endUs }: FaultPhase, action: fc.Arbitrary<(forUs: number) => Action>): fc.Arbitrary<Fault> {
  const end = endUs / SECOND;
  return fc
    .tuple(seconds(0, end - 1), seconds(1, end), action)
    .map(([atUs, forUs, lasting]) => at(atUs, lasting(Math.min(forUs, endUs - atUs))));
}

/** A peer joins, leaves, crashes for good, or crashes and restarts. */
export function churn(phase: FaultPhase, { guard = false } = {}): fc.Arbitrary<Fault> {
  const kind = fc.constantFrom('join', 'leave', 'crash', 'restart');
  return timed(
    phase,
    fc.tuple(kind, anyPeer(phase)).map(([kind, who]) => (forUs): Action => {
      if (kind === 'join') return { kind, arguments: {}, count: 1 };
      if (kind === 'leave') return { kind, who, guard };
      return { kind: 'crash', who, restartAfterUs: kind === 'restart' ? forUs : null, guard };
    }),
  );
}

/** The links to one peer, or to all, lose, duplicate and delay packets. */
export function packetLoss(phase: FaultPhase, { maxPercent = 90, maxDelayUs = SECOND / 2 } = {}): fc.Arbitrary<Fault> {
  const all: Selector = [{ kind: 'all' }];
  const extraLatency = { kind: 'uniform', lowUs: 0, highUs: maxDelayUs } as const;
  const links = fc.record({
    to: fc.oneof(anyPeer(phase), fc.constant(all)),
    bothWays: fc.boolean(),
    loss: percent(1, maxPercent),
    duplicate: percent(0, 50),
  });
  return timed(
    phase,
    links.map((some) => (forUs) => ({ kind: 'degrade', from: all, extraLatency, ...some, forUs })),
  );
}

/** Some peers are cut off from the others, in one direction or in both. */
export function partition(phase: FaultPhase): fc.Arbitrary<Fault> {
  const names = Array.from({ length: phase.nodes }, (_, index) => `n${index}`);
  const side = fc.subarray(names, { minLength: 1, maxLength: phase.nodes - 1 });
  return timed(
    phase,
    fc.tuple(side, fc.boolean(), fc.boolean()).map(([side, oneWay, answers]) => (forUs) => ({
      kind: 'partition',
      sides: [named(...side), REST],
      oneWay,
      answers,
      forUs,
    })),
  );
}

/** A peer is paused, or its clock is wrong. */
export function timingFault(phase: FaultPhase): fc.Arbitrary<Fault> {
  const clock = fc.record({ offsetUs: seconds(-100, 100), driftPpm: fc.integer({ min: -100_000, max: 100_000 }) });
  return timed(
    phase,
    fc.tuple(anyPeer(phase), fc.option(clock, { freq: 2 })).map(
      ([who, skew]) =>
        (forUs) =>
          skew === null ? { kind: 'pause', who, forUs } : { kind: 'skew', who, ...skew, forUs },
    ),
  );
}

/** At least one fault, and at most `maxLength`. */
export function some(fault: fc.Arbitrary<Fault>, maxLength: number): fc.Arbitrary<Fault[]> {
  return fc.array(fault, { minLength: 1, maxLength });
}
