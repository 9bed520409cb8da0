/** What a hunt varies from seed to seed, for its report. */

import { indices } from '../base/collections.ts';
import { SECOND } from '../base/time.ts';
import type { System } from '../contract/system.ts';
import { Stream } from '../random/stream.ts';
import { asRawMap, durationText, entriesOf, isRawMap, type RawMap } from '../scenario/raw.ts';
import { withFewerParticipants } from './participants.ts';
import { faultNameOf, faultTemplates, type HuntBase, latencyRange, maxProbability } from './swarm.ts';

/** Quantities are written as in a scenario. */
export interface VariationSummary {
  /** The smallest and the largest number; null if all runs have the same. */
  readonly nodes: readonly [number, number] | null;
  /** Whether some runs leave out participants. */
  readonly participants: boolean;
  /** The smallest and the largest mean, one way. */
  readonly latency: readonly [string, string] | null;
  /** The highest probabilities. */
  readonly loss: number;
  readonly duplicate: number;
  /** The operations whose rates differ, or that some runs leave out. */
  readonly workload: readonly string[];
  /** The paths of other settings, with their values. */
  readonly settings: Readonly<Record<string, readonly unknown[]>>;
  readonly churn: boolean;
  /** The kinds of faults. */
  readonly faults: readonly string[];
}

export function summarizeVariation(base: HuntBase): VariationSummary {
  const { scenario, settings } = base;
  const network = asRawMap(scenario.network);
  const range = latencyRange(network, settings);
  return {
    nodes: settings.nodes ?? null,
    participants: mayLackParticipants(scenario),
    latency: range && [durationText(range[0]), durationText(range[1])],
    loss: maxProbability('loss', network, settings),
    duplicate: maxProbability('duplicate', network, settings),
    workload: variedOperations(entriesOf(scenario, 'workload')),
    settings: settings.vary ?? {},
    churn: entriesOf(scenario, 'churn').length > 0,
    faults: [...new Set(faultTemplates(base).map(faultNameOf))],
  };
}

/** Which participants are needed depends on the whole scenario, so a few draws are sampled. */
function mayLackParticipants(scenario: RawMap): boolean {
  const text = JSON.stringify(scenario);
  return indices(20).some((seed) => JSON.stringify(withFewerParticipants(scenario, new Stream(seed))) !== text);
}

function variedOperations(entries: readonly RawMap[]): readonly string[] {
  const varied = entries
    .flatMap(Object.entries)
    .filter(([, load]) => entries.length > 1 || (isRawMap(load) && 'rate' in load));
  return [...new Set(varied.map(([name]) => name))];
}

/** Lines for `hunt:` in the scenario that add faults from which a system should recover. */
export function suggestFaults({ untilUs }: HuntBase, { membership }: System): readonly string[] {
  const us = [30, 10, 5, 1].map((seconds) => seconds * SECOND).find((each) => each <= untilUs / 10) ?? untilUs / 10;
  const time = durationText(Math.round(us));
  const guard = membership.mayFail === undefined ? '' : ', guard: true';
  return [
    'faults:',
    `  - { up to: 3, crash: { nodes: any, restart: after ${time}${guard} } }`,
    `  - { up to: 2, isolate: { nodes: any, for: ${time} } }`,
  ];
}
