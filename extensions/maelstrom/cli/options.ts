/** Validates the options of `maelstrom test`. */

import { parseInteger } from '../../../cli/commands/options.ts';
import { InputError, invalidOption } from '../../../loader/process/errors.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { nodeNames } from '../protocol.ts';
import { LATENCY_DISTRIBUTIONS, type TestOptions } from '../scenario.ts';
import { CONCURRENCY } from '../settings.ts';
import { MAX_NODES } from '../systems.ts';
import { TOPOLOGY_NAMES } from '../topology.ts';
import { WORKLOADS } from '../workloads/index.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '../workloads/txn-rules.ts';
import type { MaelstromOptions } from './command.ts';

const MODELS = Object.keys(CONSISTENCY_MODELS) as ConsistencyModel[];

/** @throws InputError that names the option. */
export function parseTestOptions(options: MaelstromOptions): TestOptions {
  const workload = parseChoice('--workload', options.workload, Object.keys(WORKLOADS));
  const faults = parseList('--nemesis', options.nemesis, ['partition']);
  const interval = parseNumber('--nemesis-interval', options.nemesisInterval, 0.01, 86_400);
  if (!CONCURRENCY.test(options.concurrency))
    throw invalidOption(
      '--concurrency',
      options.concurrency,
      'a number of clients below 10000, such as 10, or 2n for two for each node',
    );
  const optional = (option: string, text: string | undefined, max: number) =>
    text === undefined ? undefined : parseWhole(option, text, 1, max);
  return {
    workload,
    nodes: countNodes(options),
    timeLimit: parseWhole('--time-limit', options.timeLimit, 1, 86_400),
    rate: parseNumber('--rate', options.rate, toNumber(options.rate) === 0 ? 0 : 0.001, 100_000),
    concurrency: options.concurrency,
    latencyUs: Math.round(parseNumber('--latency', options.latency, 0, 60_000) * MILLISECOND),
    latencyDistribution: parseChoice('--latency-dist', options.latencyDist, LATENCY_DISTRIBUTIONS),
    topology: parseChoice('--topology', options.topology, TOPOLOGY_NAMES),
    nemesisIntervalUs: faults.length === 0 ? null : Math.round(interval * SECOND),
    availability: parseAvailability(options.availability),
    consistencyModels: parseList('--consistency-models', options.consistencyModels, MODELS),
    keyCount: optional('--key-count', options.keyCount, 1000),
    messageLimit: optional('--message-limit', options.messageLimit, 1e9),
  };
}

function countNodes({ nodeCount, nodes }: MaelstromOptions): number {
  if (nodeCount !== undefined || nodes === undefined) return parseWhole('--node-count', nodeCount ?? '5', 1, MAX_NODES);
  const names = nodes.split(',').map((name) => name.trim());
  if (!names.includes('') && new Set(names).size === names.length && names.length <= MAX_NODES && !/^\d+$/.test(nodes))
    return names.length;
  throw invalidOption('--nodes', nodes, `up to ${MAX_NODES} different names, such as n1,n2; a number is --node-count`);
}

export function countSeeds({ seeds, testCount }: MaelstromOptions): number {
  if (testCount === undefined) return parseInteger('--seeds', seeds ?? '1', 1);
  if (seeds === undefined) return parseInteger('--test-count', testCount, 1);
  throw new InputError('--seeds and --test-count mean the same: give only one of them');
}

/** Where the test differs from what its options may suggest. */
export function listOptionWarnings({ nodeCount, nodes }: MaelstromOptions, test: TestOptions): string[] {
  const names = nodeNames(test.nodes).join(',');
  const isRenamed = nodeCount === undefined && nodes !== undefined && nodes !== names;
  return [
    ...(isRenamed ? [`--nodes sets only the number of nodes. Names begin at n0: ${names}.`] : []),
    ...(test.rate === 0
      ? ['With --rate 0, clients send no requests: only the start and the messages are checked.']
      : []),
  ];
}

function parseChoice<Name extends string>(option: string, text: string, names: readonly Name[]): Name {
  if (names.includes(text as Name)) return text as Name;
  throw invalidOption(option, text, names.length === 1 ? names[0] : `one of: ${names.join(', ')}`);
}

function parseList<Name extends string>(option: string, text: string | undefined, names: readonly Name[]): Name[] {
  return text?.split(',').map((each) => parseChoice(option, each.trim(), names)) ?? [];
}

const toNumber = (text: string) => (/^(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : Number.NaN);

function parseNumber(option: string, text: string, min: number, max: number): number {
  const value = toNumber(text);
  if (value >= min && value <= max) return value;
  throw invalidOption(option, text, `a number from ${min} to ${max}`);
}

function parseWhole(option: string, text: string, min: number, max: number): number {
  const value = toNumber(text);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw invalidOption(option, text, `a whole number from ${min} to ${max}`);
}

function parseAvailability(text = '0'): number {
  const share = text === 'total' ? 1 : toNumber(text);
  if (share <= 1) return share;
  throw invalidOption('--availability', text, 'total, or a number from 0 to 1');
}
