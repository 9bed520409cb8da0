/**
 * The initial processes of a plan. The loader creates them first, to check the names in a scenario.
 * A million take seconds to create, so they are cached for the run.
 */
import type { ProcessSpec } from '../../contract/membership.ts';
import type { Stream, StreamState } from '../../random/stream.ts';
import { Streams } from '../../random/streams.ts';
import type { Plan } from '../plan.ts';

interface InitialProcesses {
  readonly plan: Plan;
  readonly specs: readonly ProcessSpec[];
  /** The `setup` stream after their draws. */
  readonly random: StreamState;
}

let last: InitialProcesses | null = null;

export function createInitialProcesses(plan: Plan): readonly ProcessSpec[] {
  const { config, nodes, participants, seed, system } = plan;
  const random = new Streams(seed).setup;
  const specs = system.membership.populate(config, { nodes, participants, seed, random, absent: new Set() });
  last = { plan, specs, random: random.snapshot() };
  return specs;
}

/** Null if the system cannot create them. The run then reports why. */
export function tryInitialProcesses(plan: Plan): readonly ProcessSpec[] | null {
  try {
    return createInitialProcesses(plan);
  } catch {
    return null;
  }
}

/**
 * Takes the cached processes, once and only for the same plan; otherwise null.
 * @param random is advanced past their draws.
 */
export function takeInitialProcesses(plan: Plan, random: Stream): readonly ProcessSpec[] | null {
  const found = last;
  if (found === null || !hasSameSetup(found.plan, plan)) return null;
  last = null;
  random.restore(found.random);
  return found.specs;
}

/**
 * A copy of a plan may have another seed, or end earlier. Each loaded plan has its own list of
 * participants.
 */
function hasSameSetup(one: Plan, other: Plan): boolean {
  return (
    one.participants === other.participants &&
    one.config === other.config &&
    one.nodes === other.nodes &&
    one.seed === other.seed
  );
}
