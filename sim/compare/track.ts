/**
 * `verify` and `diff` find the first event at which two runs differ. `lockstep.ts` plays both side
 * by side; read it first. This file compares a run with one in another process or on another
 * machine by their fingerprints. `differences.ts` compares two states.
 */
import type { ObservedEvent } from '../engine/observer.ts';
import { Simulation } from '../engine/simulation.ts';
import { type Trail, TrailRecorder } from '../recording/trail.ts';
import type { Plan } from '../scenario/plan.ts';
import { CHECKS } from './lockstep.ts';

/** The fingerprints of a complete run. */
export interface Track {
  readonly events: number;
  readonly us: number;
  readonly fingerprint: string;
  readonly trail: Trail;
}

/** Plays the run and checks every rule of the contract. */
export function trackOf(plan: Plan, untilUs = Number.POSITIVE_INFINITY, atMost = Number.POSITIVE_INFINITY): Track {
  const simulation = new Simulation(plan, { freeze: true });
  const maker = new TrailRecorder(CHECKS);
  maker.show(simulation);
  for (let played = 0; played < atMost && simulation.runUntil(untilUs, 1) === 1; played++) maker.show(simulation);
  const { events, nowUs, fingerprint } = simulation;
  return { events, us: nowUs, fingerprint, trail: maker.trail };
}

/** The last event at which two runs agree, and the first check that differs; null if none does. */
export function firstDifference(
  expected: Track,
  found: Track,
): { readonly agreed: number; readonly differs: number } | null {
  const every = Math.max(expected.trail.every, found.trail.every);
  const left = coarser(expected.trail, every);
  const right = coarser(found.trail, every);
  const place = left.findIndex((check, index) => check !== right[index]);
  if (place >= 0) return { agreed: place * every, differs: (place + 1) * every };
  const agreed = Math.min(left.length, right.length) * every;
  if (expected.fingerprint === found.fingerprint && expected.events === found.events) return null;
  return { agreed, differs: Math.max(expected.events, found.events) };
}

function coarser({ every, checks }: Trail, wanted: number): readonly string[] {
  const step = wanted / every;
  return checks.filter((_, index) => (index + 1) % step === 0);
}

/** The events of a run from `after` + 1 to `until`, and the run at that point. */
export function eventsBetween(
  plan: Plan,
  after: number,
  until: number,
): { readonly events: readonly ObservedEvent[]; readonly simulation: Simulation } {
  const events: ObservedEvent[] = [];
  const event = (seen: ObservedEvent) => {
    if (seen.number > after && seen.number <= until) events.push(seen);
  };
  const simulation = new Simulation(plan, { observer: { event } });
  while (simulation.events < until && simulation.step());
  return { events, simulation };
}
