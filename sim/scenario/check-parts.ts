/**
 * Checks what a program gives to `planOf`, as `language/` checks a scenario file. The engine relies
 * on it: no time is negative, and no probability is above 1.
 */

import { z } from 'zod';
import type { System } from '../contract/system.ts';
import { FAULTS } from '../faults/kinds.ts';
import { describeValue, didYouMean } from './errors/problem.ts';
import type { ChurnPlan, NetworkPlan, WorkloadPlan } from './plan.ts';
import type { PlanParts } from './plan-parts.ts';

/** Unlike `z.number()`, this accepts Infinity, which stands for "never" or "no limit". */
const numberOf = (expected: string, isValid: (value: number) => boolean) =>
  z.custom((value) => typeof value === 'number' && isValid(value), { params: { expected } });

/** An object with some of these keys, and no others. */
const fields = <Shape extends z.ZodRawShape>(shape: Shape) => z.strictObject(shape).partial();

const unchecked = z.unknown();
const time = numberOf('microseconds, 0 or more', (us) => us >= 0);
const period = numberOf('microseconds, more than 0', (us) => us > 0);
const amount = numberOf('a number, 0 or more', (value) => value >= 0);
const positive = numberOf('a number above 0', (value) => value > 0);
const probability = numberOf('a probability from 0 to 1', (value) => value >= 0 && value <= 1);
const selector = z.array(z.object({ kind: z.string() }));
const link = { loss: probability, duplicate: probability, bandwidth: positive.nullable() };
const during = { fromUs: time, untilUs: time, place: unchecked };

const distribution = z.lazy(() =>
  z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('constant'), us: time }),
    z.object({ kind: z.literal('uniform'), lowUs: time, highUs: time }),
    z.object({ kind: z.literal('exponential'), meanUs: time }),
    z.object({ kind: z.literal('normal'), meanUs: time, deviationUs: time }),
    z.object({ kind: z.literal('lognormal'), medianUs: time, sigma: amount }),
    z.object({ kind: z.literal('pareto'), minimumUs: time, shape: positive }),
    z.object({ kind: z.literal('weibull'), scaleUs: time, shape: positive }),
    z.object({ kind: z.literal('empirical'), valuesUs: z.array(time).min(1) }),
  ]),
);

/** The kind, times and probabilities of an action. A recording stores actions in this form too. */
export const zAction = z.lazy(() => {
  const kinds = [...Object.keys(FAULTS), 'join', 'scale', 'operation'].filter((kind) => kind !== 'degrade');
  const times = z.object({ forUs: time.nullable(), restartAfterUs: time.nullable(), withinUs: time.nullable() });
  const withDelays = times.extend({ byUs: time, latencyUs: time.nullable(), extraLatency: distribution.nullable() });
  return z.discriminatedUnion('kind', [
    withDelays
      .extend(link)
      .partial()
      .extend({ kind: z.literal('degrade') }),
    withDelays.partial().extend({ kind: z.enum(kinds) }),
  ]);
});

const network = z.lazy(() =>
  fields({
    ...link,
    latency: distribution,
    localLatency: distribution,
    distances: z.object({ sideUs: time.optional() }).nullable(),
    bursts: z.object({ begin: probability, end: probability }).nullable(),
    calmUs: time,
    transfers: z.enum(['shared', 'queued']),
    access: z.array(z.object({ who: selector, up: positive.nullable(), down: positive.nullable() })),
    nat: z.object({ who: selector, share: probability, timeoutUs: time, tcpTimeoutUs: time.optional() }).nullable(),
    requests: z.object({ transport: z.enum(['tcp', 'udp']), rtoUs: time, retries: amount }),
    regions: z.object({ latency: z.array(z.array(distribution)) }).nullable(),
    links: z.array(z.object({ ...link, latency: distribution }).partial()),
    roundUs: period.nullable(),
  } satisfies Record<keyof NetworkPlan, z.ZodType>),
);

const churn = z.lazy(() =>
  fields({
    ...during,
    who: selector,
    joinsPerSecond: amount,
    leavesPerSecond: amount,
    crashesPerSecond: amount,
    sessions: z.object({ length: distribution, downtime: distribution, crashes: probability }).nullable(),
    trace: z.object({ crashes: probability, processes: z.array(z.object({ changesUs: z.array(time) })) }).nullable(),
    keep: amount,
    guard: z.boolean(),
    crashesHosts: z.boolean(),
  } satisfies Record<keyof ChurnPlan, z.ZodType>),
);

const workload = z.lazy(() =>
  fields({
    ...during,
    operation: z.string(),
    arrivals: z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('rate'), perSecond: amount }),
      z.object({ kind: z.literal('every'), us: period }),
      z.object({ kind: z.literal('closed'), clients: amount, think: distribution }),
    ]),
    perNode: z.boolean(),
    issuers: selector,
    keys: z.object({ kind: z.enum(['uniform', 'zipf']), exponent: amount.optional() }),
    count: amount.nullable(),
    arguments: unchecked,
    isCommon: z.boolean(),
    publishes: z.boolean(),
    latest: amount,
  } satisfies Record<keyof WorkloadPlan, z.ZodType>).required({ operation: true, arrivals: true }),
);

const planParts = z.lazy(() => {
  const labelled = { action: zAction, label: z.string(), place: unchecked };
  const timed = fields({ ...labelled, atUs: time, afterEvent: amount.nullable(), keepsTime: z.boolean() });
  const repeated = fields({ ...labelled, ...during, perSecond: amount, everyUs: period, windowEndUs: time });
  const byOperation = (bound: z.ZodType) => z.union([bound, z.record(z.string(), bound.optional())]);
  return fields({
    variant: z.string(),
    traits: z.object({}),
    settings: z.object({}),
    nodes: z.int().min(0).nullable(),
    participants: z.array(z.object({ name: z.string(), role: z.string() })),
    seed: z.union([z.string(), z.number()]),
    durationUs: time,
    network,
    churn: z.array(churn),
    workload: z.array(workload),
    actions: z.array(timed.required({ action: true })),
    faultRates: z.array(repeated.required({ action: true, perSecond: true })),
    processing: z.array(z.object({ who: selector, time: distribution })),
    supervise: z.array(z.object({ who: selector, afterUs: time })),
    expect: z.array(z.object({ subject: z.object({}), requirement: z.object({ withinUs: time.optional() }) })),
    check: z.union([period, z.enum(['event', 'auto'])]),
    strict: z.boolean(),
    sampleUs: period,
    measureFromUs: time,
    measure: z.object({ untilUs: time }),
    overdue: byOperation(time),
    errorBudget: byOperation(probability),
  } satisfies Record<keyof PlanParts, z.ZodType>);
});

/** @throws RangeError for the first part that is invalid. The system's schema checks its settings. */
export function checkPlanParts(system: Pick<System, 'name' | 'variants' | 'operations'>, parts: PlanParts): void {
  const issue = planParts.safeParse(parts, { error: describeIssue }).error?.issues[0];
  if (issue !== undefined) throw new RangeError(`${z.core.toDotPath(issue.path) || 'planOf'}: ${issue.message}`);
  const check = (what: string, name: string, known: readonly string[]) => {
    if (!known.includes(name)) throw new RangeError(`${system.name} has no ${what} "${name}"`);
  };
  const traits = Object.values(system.variants).flatMap((variant) => Object.keys(variant.traits));
  if (parts.variant !== undefined) check('variant', parts.variant, Object.keys(system.variants));
  for (const name of Object.keys(parts.traits ?? {})) check('trait', name, traits);
  for (const { operation } of parts.workload ?? []) check('operation', operation, Object.keys(system.operations));
}

function describeIssue(issue: z.core.$ZodRawIssue): string | undefined {
  const found = typeof issue.input === 'number' ? issue.input : describeValue(issue.input);
  if (issue.code === 'custom') return `found ${found}, expected ${issue.params?.expected}`;
  if (issue.code === 'invalid_type') return `found ${found}, expected ${issue.expected}`;
  if (issue.code !== 'unrecognized_keys') return undefined;
  const [key] = issue.keys;
  const known = Object.keys((issue.inst as z.ZodObject).shape);
  return `unknown key "${key}": ${didYouMean(key, known) ?? `expected one of ${known.join(', ')}`}`;
}
