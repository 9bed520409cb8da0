// Whole runs of gossip in the engine, for tests: every state frozen, every property watched.

import { gossip } from '../../../protocols/gossip/index.ts';
import { PROPERTIES } from '../../../protocols/gossip/judge/properties.ts';
import type { JudgeState } from '../../../protocols/gossip/judge/state.ts';
import type { GossipTypes } from '../../../protocols/gossip/types.ts';
import {
  type Expectation,
  type PropertyMonitor,
  planOf,
  type RunSummary,
  Simulation,
  type System,
} from '../../../sim/index.ts';

export type PropertyName = keyof typeof PROPERTIES;

export const ALL_PROPERTIES = Object.keys(PROPERTIES) as readonly PropertyName[];

type Parts = NonNullable<Parameters<typeof planOf>[1]>;

export interface Run {
  readonly simulation: Simulation<GossipTypes>;
  readonly judged: JudgeState;
  readonly summary: Readonly<Record<string, number>>;
  watch(name: PropertyName): PropertyMonitor;
  /** How often each verdict was given. */
  readonly verdicts: Readonly<Record<string, number>>;
}

export interface RunOptions {
  /** With another machine for the peers. */
  readonly system?: System<GossipTypes, JudgeState>;
  readonly watch?: readonly PropertyName[];
  /** Whether a machine that changes a state fails. It is slow, so only the tests of purity ask for it. */
  readonly freeze?: boolean;
}

export function run(parts: Parts, { system = gossip, watch = ALL_PROPERTIES, freeze = false }: RunOptions = {}): Run {
  const expect = watch.map((name) => watching(name));
  const simulation = new Simulation(planOf(system, { check: 'event', ...parts, expect }), { freeze });
  simulation.run();
  const verdicts: Record<string, number> = {};
  for (const { judgement } of simulation.history) {
    if (judgement !== null) verdicts[judgement.verdict] = (verdicts[judgement.verdict] ?? 0) + 1;
  }
  return {
    simulation,
    judged: simulation.judged as JudgeState,
    summary: system.summary?.(simulation.summary() as RunSummary<GossipTypes, JudgeState>) ?? {},
    watch(name) {
      const found = simulation.watches.find((one) => one.name === name);
      if (found === undefined) throw new Error(`${name} was not watched`);
      return found;
    },
    verdicts,
  };
}

function watching(name: PropertyName): Expectation {
  return { text: name, place: null, subject: { kind: 'property', name }, requirement: { kind: 'sometimes' } };
}
