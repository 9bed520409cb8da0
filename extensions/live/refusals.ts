/** What a scenario can ask for, and a live network cannot do. */

import { dequal } from 'dequal';
import { listHostedCode } from '../../sim/contract/hosting.ts';
import { hasLedger } from '../../sim/contract/ledger.ts';
import type { Action, NetworkPlan, Plan, SourceLocation } from '../../sim/scenario/plan.ts';
import { QUIET_NETWORK } from '../../sim/scenario/planning/defaults.ts';

/** Each needs about 90 MB. */
export const MAX_PROCESSES = 64;

export const HOSTED_CODE_REFUSAL =
  'a role of this system is ordinary code, which Peerscope runs only with a virtual clock; start that code with its own sockets';

const POSSIBLE: readonly Action['kind'][] = [
  'crash',
  'restart',
  'crashHost',
  'restartHost',
  'leave',
  'join',
  'scale',
  'operation',
];

export interface Refusal {
  readonly what: string;
  readonly place: SourceLocation | null;
}

export function findRefusals({ system, actions, faultRates, network, processing }: Plan): readonly Refusal[] {
  if (listHostedCode(system).length > 0) return [{ what: HOSTED_CODE_REFUSAL, place: null }];
  const refuse = (name: string, place: SourceLocation | null = null) => ({
    what: `a live network cannot make ${name}`,
    place,
  });
  const faults = [...actions, ...faultRates].flatMap((timed) => {
    const { action, place } = timed;
    if (!POSSIBLE.includes(action.kind)) return [refuse(`the fault "${action.kind}"`, place)];
    if (action.kind === 'crash' && action.moment) return [refuse('a crash with "when"', place)];
    return 'afterEvent' in timed && timed.afterEvent !== null ? [refuse('an action with "after-event"', place)] : [];
  });
  if (hasLedger(system)) faults.push(refuse('"publishFile"'));
  if (processing !== undefined) faults.push(refuse('the service times of "processing"'));
  return [...faults, ...listNetworkFaults(network).map((key) => refuse(`"network.${key}"`))];
}

function listNetworkFaults({ loss, bursts, duplicate, nat, roundUs, links }: NetworkPlan): readonly string[] {
  const faults = {
    loss,
    bursts,
    duplicate,
    nat,
    rounds: roundUs,
    links: links.some((link) => link.loss || link.duplicate),
  };
  return Object.entries(faults).flatMap(([key, value]) => (value ? [key] : []));
}

/** Whether the scenario describes delays or bandwidths. A live network has those of loopback. */
export function describesNetwork({ network }: Plan): boolean {
  const { distances, regions, ...rest } = network;
  const isDefault = ([key, value]: [string, unknown]) =>
    key === 'transfers' || dequal(value, QUIET_NETWORK[key as keyof NetworkPlan]);
  return distances !== null || regions !== null || !Object.entries(rest).every(isDefault);
}
