/** The behaviour of one link, and what changes it. */
import type { Degradation } from '../../faults/fault.ts';
import type { Distribution } from '../../random/distributions.ts';
import type { LinkRule, NetworkPlan } from '../../scenario/plan.ts';

type RuleSetting = Exclude<keyof LinkRule, 'from' | 'to' | 'bothWays'>;

/** It has each setting of a link rule, so a new setting does not compile until `applyRule` reads it. */
export interface Link extends Readonly<Record<RuleSetting, unknown>> {
  readonly latency: Distribution;
  readonly loss: number;
  readonly duplicate: number;
  /** Bits per second, null for no limit. */
  readonly bandwidth: number | null;
}

/** In lock-step rounds messages take no time, so only a fault sets a latency or a bandwidth. */
export function toDefaultLink({ latency, loss, duplicate, bandwidth, roundUs }: NetworkPlan): Link {
  if (roundUs !== null) return { latency: { kind: 'constant', us: 0 }, loss, duplicate, bandwidth: null };
  return { latency, loss, duplicate, bandwidth };
}

export function applyRule(link: Link, rule: LinkRule, isInRounds: boolean): Link {
  return {
    latency: isInRounds ? link.latency : (rule.latency ?? link.latency),
    loss: rule.loss ?? link.loss,
    duplicate: rule.duplicate ?? link.duplicate,
    bandwidth: isInRounds ? link.bandwidth : (rule.bandwidth ?? link.bandwidth),
  };
}

export function makeReliable({ latency, bandwidth }: Link): Link {
  return { latency, loss: 0, duplicate: 0, bandwidth };
}

/** `Network.delayUs` adds the extra latency, which is a draw of its own. */
export function applyDegradation(link: Link, { loss, duplicate, bandwidth }: Degradation): Link {
  return {
    latency: link.latency,
    loss: 1 - (1 - link.loss) * (1 - loss),
    duplicate: 1 - (1 - link.duplicate) * (1 - duplicate),
    bandwidth: bandwidth === undefined ? link.bandwidth : Math.min(link.bandwidth ?? Infinity, bandwidth),
  };
}
