/** Turns the options of a test into an ordinary scenario. */
import { SECOND } from '../../sim/protocol.ts';
import { Stream } from '../../sim/random/stream.ts';
import { seedOf } from '../../sim/random/streams.ts';
import { durationText, type RawMap, withKeys } from '../../sim/scenario/syntax/raw.ts';
import { ALWAYS_AVAILABLE, createProgressRules } from './judge.ts';
import { drawPartitions } from './nemesis.ts';
import { nodeNames } from './protocol.ts';
import { INIT_TIMEOUT_US, RECOVERY_US, timeLimitUs } from './settings.ts';
import { SYSTEM_PREFIX } from './systems.ts';
import type { TopologyName } from './topology.ts';
import { WORKLOADS } from './workloads/index.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from './workloads/txn-rules.ts';

export const LATENCY_DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const;

export interface TestOptions {
  readonly workload: string;
  readonly nodes: number;
  /** In seconds. */
  readonly timeLimit: number;
  /** Requests a second, of all clients together. */
  readonly rate: number;
  readonly concurrency: string;
  /** The mean. */
  readonly latencyUs: number;
  readonly latencyDistribution: (typeof LATENCY_DISTRIBUTIONS)[number];
  readonly topology: TopologyName;
  /** The mean length of a partition; null for none. */
  readonly nemesisIntervalUs: number | null;
  /** The share of requests that must succeed. */
  readonly availability: number;
  readonly consistencyModels: readonly ConsistencyModel[];
  readonly keyCount: number | undefined;
  readonly messageLimit: number | undefined;
}

/** Without any delay, each request would end before the next began, and no race could show. */
const MIN_LATENCY_US = 100;

export function buildScenario(options: TestOptions, seed: string): RawMap {
  const { workload, nodes, timeLimit, rate, nemesisIntervalUs } = options;
  const untilUs = timeLimitUs(options);
  const until = durationText(untilUs);
  const meanUs = Math.max(options.latencyUs, MIN_LATENCY_US);
  const timeoutUs = workload === 'lin-kv' ? Math.max(SECOND, 10 * meanUs) : 5 * SECOND;
  const random = new Stream(seedOf(seed, 'nemesis'));
  const config = withKeys(
    { timeLimit, timeout: durationText(timeoutUs) },
    {
      concurrency: options.concurrency === '1n' ? undefined : options.concurrency,
      topology: WORKLOADS[workload].hasTopology && options.topology,
      keyCount: options.keyCount,
      messageLimit: options.messageLimit,
    },
  );
  return withKeys(
    {
      system: `${SYSTEM_PREFIX}${workload}`,
      seed,
      duration: durationText(durationFor(options, timeoutUs)),
      nodes,
      config,
    },
    {
      network: { latency: latencyEntry(options.latencyUs === 0 ? 'constant' : options.latencyDistribution, meanUs) },
      workload: Object.entries(WORKLOADS[workload].operations)
        .filter(([, { share }]) => rate * share > 0)
        .map(([kind, { share }]) => ({ [kind]: { rate: `${Number((rate * share).toFixed(6))}/s`, until } })),
      faults: nemesisIntervalUs === null ? [] : drawPartitions(nodeNames(nodes), untilUs, nemesisIntervalUs, random),
      // Without requests, the rules of the workload would hold vacuously.
      expect: rate === 0 ? [] : listExpectations(options),
      // `hunt` and `shrink` must not make the network slower than the test allows.
      hunt: { until, latency: [Math.ceil(meanUs / 10), meanUs].map(durationText) },
    },
  );
}

/** Long enough for the last request to time out, and for the final reads. */
function durationFor(options: TestOptions, timeoutUs: number): number {
  const { finalReads } = WORKLOADS[options.workload];
  const tailUs = finalReads === undefined ? timeoutUs : RECOVERY_US + (finalReads.durationUs ?? timeoutUs);
  return Math.max(timeLimitUs(options) + tailUs, INIT_TIMEOUT_US) + SECOND;
}

function latencyEntry(distribution: TestOptions['latencyDistribution'], meanUs: number): unknown {
  if (distribution === 'constant') return durationText(meanUs);
  return distribution === 'uniform'
    ? { uniform: [0, durationText(2 * meanUs)] }
    : { exponential: durationText(meanUs) };
}

function listExpectations({ workload: name, availability, consistencyModels }: TestOptions): RawMap[] {
  const workload = WORKLOADS[name];
  const ofAnyModel: readonly string[] = Object.values(CONSISTENCY_MODELS).flat();
  const ofChosenModels: readonly string[] = consistencyModels.flatMap((model) => CONSISTENCY_MODELS[model]);
  const rules = Object.keys({ ...workload.rules, ...createProgressRules(workload) })
    .filter((rule) => !ofAnyModel.includes(rule) || ofChosenModels.includes(rule))
    .filter((rule) => rule !== ALWAYS_AVAILABLE || availability === 1 || workload.needsTotalAvailability);
  const share = availability > 0 && availability < 1 ? [{ availability: { 'at least': availability } }] : [];
  return [...rules.map((rule) => ({ [rule]: 'always' })), ...share];
}
